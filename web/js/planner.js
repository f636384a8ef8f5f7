// Does the jobs of a plan in a worker. A message is [job as JSON, language]. The answer is the result as JSON, or null if the job has crashed.
import start, { do_plan_job, load_words } from "rollscope-wasm/rollscope.js";
import moduleUrl from "rollscope-wasm/rollscope_bg.wasm";

import { translations } from "../translations.js";

const ready = start({ module_or_path: new URL(moduleUrl, import.meta.url) });
/** @type {Set<string>} */
const loadedLanguages = new Set();

addEventListener("message", async (/** @type {MessageEvent<[string, string]>} */ { data: [job, language] }) => {
  try {
    await ready;
    if (!loadedLanguages.has(language)) load_words(language, await translations(language));
    loadedLanguages.add(language);
    postMessage(do_plan_job(job, language));
  } catch (error) {
    postMessage(null);
    throw error;
  }
});
