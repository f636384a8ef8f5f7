// The shell: the content of index.html, which is shown until the Wasm module has arrived and draws the page.

/** @typedef {{ theme?: string, is_projector?: boolean, projector?: boolean, panels?: string[] }} Settings */

/**
 * Applies the user's settings, and removes the picture unless the page is going to show the same.
 * @param {string} language
 */
export function prepareShell(language) {
  const root = document.documentElement;
  const settings = savedSettings();
  root.lang = language;
  if (settings.theme === "light" || settings.theme === "dark") root.dataset.theme = settings.theme;
  const hasOtherLayout = settings.is_projector || settings.projector || settings.panels?.length;
  if (location.hash || hasOtherLayout || hasExperiments()) removePicture();
}

/** Leaves only the name and the progress, laid out like the page's own messages while it opens a lesson or an experiment. */
export function removePicture() {
  const shell = document.querySelector(".shell");
  if (!shell) return;
  const message = document.createElement("main");
  message.className = "shell-message";
  for (const selector of ["h1", "#shell-status", "#shell-progress"]) message.append(...shell.querySelectorAll(selector));
  shell.replaceWith(message);
}

/**
 * Downloads a file and shows the progress.
 * @param {URL} url
 * @param {number} bytes The size without compression, which the headers of a compressed response do not have.
 */
export async function fetchWithProgress(url, bytes) {
  const response = await fetch(url);
  const progress = document.querySelector("progress");
  let received = 0;
  const write = (/** @type {Uint8Array} */ chunk) => {
    received += chunk.length;
    if (progress) progress.value = received / bytes;
  };
  // The browser compiles the original while it arrives. If the download breaks off, that reports the error.
  response.clone().body?.pipeTo(new WritableStream({ write })).catch(() => {});
  return response;
}

/** @returns {Settings} */
function savedSettings() {
  try {
    return JSON.parse(localStorage.getItem("rollscope.settings") ?? "{}") ?? {};
  } catch {
    return {};
  }
}

/** The page restores the experiment of this tab, and offers that of another tab above the stage. */
function hasExperiments() {
  try {
    return Object.keys(localStorage).some((key) => /^rollscope\.(experiment|session)\./.test(key));
  } catch {
    return false;
  }
}
