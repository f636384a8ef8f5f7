// Prints the pictures of the first screen for index.html: node still.mjs FOLDER
// FOLDER has the Wasm module of figures. It draws them, so the build needs no native copy of the engine.
import { readFileSync } from "node:fs";
import { join } from "node:path";

/** As `FIRST_SCENARIO` and `HALF_WAY` in web/src/app/experiments.rs. A browser test compares the picture with the page. */
const LINK = "scenario/frontend-detailed";
const SECONDS = 50;

const [folder] = process.argv.slice(2);
// Outside a package, Node would take the file itself for CommonJS.
const bindings = readFileSync(join(folder, "rollscope_embed.js"), "base64");
const { Figure, initSync, load_words } = await import(`data:text/javascript;base64,${bindings}`);
initSync({ module: readFileSync(join(folder, "rollscope_embed_bg.wasm")) });
load_words("zh-CN", readFileSync(new URL("../../words/src/zh-CN.words.json", import.meta.url), "utf8"));

for (const language of ["en", "zh-CN"]) {
  const figure = new Figure(LINK, true, SECONDS, language);
  while (!figure.prepare(1_000));
  console.log(`<div lang="${language}">${figure.stills()}</div>`);
}
