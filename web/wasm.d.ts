// The output of wasm-bindgen, which the bundler resolves. It does not exist while types are checked.
declare module "rollscope-wasm/rollscope.js" {
  export default function start(options: { module_or_path: URL }): Promise<unknown>;
  export function do_plan_job(job: string, language: string): string | undefined;
  export function load_words(language: string, texts: string): void;
}

declare module "rollscope-wasm/rollscope_bg.wasm" {
  const url: string;
  export default url;
}
