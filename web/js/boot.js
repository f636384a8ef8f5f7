// Starts the page: loads the Wasm module, and shows a message if that fails or if the module crashes.
import start, { run } from "rollscope-wasm/rollscope.js";
import moduleUrl from "rollscope-wasm/rollscope_bg.wasm";

import { fetchWithProgress, prepareShell, removePicture } from "./boot/shell.js";

// `smoke.spec.mjs` compares the engine in the browser with the one that runs natively.
export { fingerprint } from "rollscope-wasm/rollscope.js";

// These texts are needed when the module does not work.
const WORDS = {
  en: {
    loading: "Loading …",
    stopped: "Rollscope has stopped because of a mistake in its own code. Your experiment is kept as it was last stored.",
    reload: "Reload",
    download: "Download what was saved",
    startOver: "Set it aside and begin anew",
    failed: (why) => `Rollscope could not start: ${why}. A current browser and a reload usually help.`,
  },
  zh: {
    loading: "正在加载…",
    stopped: "Rollscope 因自身代码的错误而停止。您的实验仍是上次保存时的样子。",
    reload: "重新加载",
    download: "下载已保存的内容",
    startOver: "把它放到一边，重新开始",
    failed: (why) => `Rollscope 无法启动：${why}。换用较新的浏览器并重新加载通常有用。`,
  },
};
const words = savedLanguage().startsWith("zh") ? WORDS.zh : WORDS.en;
let isStopped = false;
prepareShell(words === WORDS.zh ? "zh-CN" : "en");
foldLayout();
document.getElementById("shell-status")?.replaceChildren(words.loading);

// After a crash of the module, nothing on the page responds any more.
addEventListener("error", (event) => {
  if (!(event.error instanceof WebAssembly.RuntimeError) || isStopped) return;
  isStopped = true;
  const alert = showAlert(words.stopped);
  const saved = savedExperiment();
  alert.append(document.createElement("br"));
  addButton(alert, words.reload, () => location.reload());
  if (saved) {
    addButton(alert, words.download, () => download(saved.text));
    addButton(alert, words.startOver, () => {
      // The experiment stays in the list, where a later release may open it.
      sessionStorage.removeItem("rollscope.tab");
      location.reload();
    });
  }
});

try {
  await start({ module_or_path: fetchWithProgress(new URL(moduleUrl, import.meta.url), MODULE_BYTES) });
  run();
  if (IS_RELEASE) keepOffline();
} catch (error) {
  console.error(error);
  removePicture();
  for (const id of ["shell-status", "shell-progress"]) document.getElementById(id)?.remove();
  showAlert(words.failed(error.message ?? error));
}

/** Lets the browser keep the page for times without a network. */
async function keepOffline() {
  try {
    // Browsers have service workers only with https and on localhost.
    await navigator.serviceWorker?.register("service-worker.js");
  } catch (error) {
    // In private windows, and if there is no room left. The page works all the same.
    console.info(`Rollscope is not kept for offline use: ${error.message}`);
  }
}

/**
 * Sets `data-fold` on the root, which folds the layout in small windows. Media queries cannot do that, because they ignore the font size of
 * the page, which is larger for projectors.
 */
function foldLayout() {
  const root = document.documentElement;
  const fold = () => {
    const rem = Number.parseFloat(getComputedStyle(root).fontSize);
    const [width, height] = [innerWidth / rem, innerHeight / rem];
    const folds = {
      // The side panels share one place.
      single: width < 84 || height < 50,
      // One column, and the page scrolls.
      column: width < 62 || height < 36,
      narrow: width < 40,
      low: height < 36,
      // Nothing is sticky, as at 400 % zoom.
      flat: height < 22,
    };
    const names = Object.keys(folds).filter((name) => folds[name]).join(" ");
    if (root.dataset.fold === names) return;
    root.dataset.fold = names;
    dispatchEvent(new Event("fold"));
  };
  fold();
  addEventListener("resize", fold);
  new MutationObserver(fold).observe(root, { attributeFilter: ["data-size"] });
}

/** The language that the user has chosen, or else the reader's. */
function savedLanguage() {
  try {
    return JSON.parse(localStorage.getItem("rollscope.settings"))?.language ?? navigator.language;
  } catch {
    return navigator.language;
  }
}

/** The saved experiment of this tab; undefined if there is none. */
function savedExperiment() {
  try {
    const id = sessionStorage.getItem("rollscope.tab");
    const text = localStorage.getItem(`rollscope.experiment.${id}`);
    return text ? { text } : undefined;
  } catch {
    return undefined;
  }
}

/** Downloads the branch that was shown as a scenario file. */
function download(text) {
  const { branches, current, dump } = JSON.parse(text);
  // All branches share the dump, so it is stored beside their scenarios.
  const { scenario } = branches[current];
  const whole = dump ? `${scenario.slice(0, -1)},"dump":${dump}}` : scenario;
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([whole]));
  link.download = "rollscope-saved.yaml";
  link.click();
}

function addButton(parent, text, act) {
  const button = document.createElement("button");
  button.type = "button";
  button.className = "btn";
  button.textContent = text;
  button.addEventListener("click", act);
  parent.append(button);
}

function showAlert(text) {
  const alert = document.createElement("div");
  alert.className = "shell-alert";
  alert.setAttribute("role", "alert");
  alert.textContent = text;
  document.body.prepend(alert);
  return alert;
}
