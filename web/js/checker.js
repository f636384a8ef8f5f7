// Checks manifests in a worker, so that a long one does not block the page while the user types.
//
// A message is [number, manifest, text that it is compared with or null, whether that text was read from the cluster, language, release].
// The answer is [number, findings as JSON].
import start, { check, load_words } from "rollscope-wasm/rollscope.js";
import moduleUrl from "rollscope-wasm/rollscope_bg.wasm";

import { translations } from "../translations.js";

const ready = start({ module_or_path: new URL(moduleUrl, import.meta.url) });

addEventListener("message", async ({ data: [number, manifest, basis, isLive, language, release] }) => {
  await ready;
  load_words(language, await translations(language));
  postMessage([number, check(manifest, basis ?? undefined, isLive, language, release)]);
});
