// A strict static server: correct types, the page's Content-Security-Policy as a header, no fallbacks. Only files with a hash are cached.
import { createServer } from "node:http";
import { existsSync, readFileSync, statSync } from "node:fs";
import { extname, join, normalize, sep } from "node:path";

const TYPES = {
  ".css": "text/css; charset=utf-8",
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".json": "application/json",
  ".svg": "image/svg+xml",
  ".txt": "text/plain; charset=utf-8",
  ".wasm": "application/wasm",
  ".webmanifest": "application/manifest+json",
};
/** The page is served below a path, so that absolute paths in it would fail. */
const BASE = "/some/folder/";

/** Serves a folder on a free port of 127.0.0.1. Unless it `allowsCaching`, the browser's HTTP cache stays empty. */
export async function serveFolder(folder, { allowsCaching = true, usesBrotli = false } = {}) {
  const requests = [];
  const server = createServer((request, response) => {
    requests.push(request.url);
    const file = resolveFile(folder, new URL(request.url, "http://localhost").pathname);
    if (file === undefined) {
      response.writeHead(404, { "Content-Type": "text/plain" }).end("not found");
      return;
    }
    const isCompressed = usesBrotli && existsSync(`${file}.br`);
    if (isCompressed) response.setHeader("Content-Encoding", "br");
    response.writeHead(200, headers(file, allowsCaching)).end(readFileSync(isCompressed ? `${file}.br` : file));
  });
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  return {
    url: `http://127.0.0.1:${server.address().port}${BASE}`,
    /** The paths that were asked for, in order. */
    requests,
    close: () => {
      server.closeAllConnections();
      return new Promise((resolve) => server.close(resolve));
    },
  };
}

function resolveFile(folder, pathname) {
  if (!pathname.startsWith(BASE)) return undefined;
  const relative = normalize(decodeURIComponent(pathname.slice(BASE.length)) || "index.html");
  const file = join(folder, relative);
  if (!file.startsWith(folder + sep)) return undefined;
  return statSync(file, { throwIfNoEntry: false })?.isFile() ? file : undefined;
}

function headers(file, allowsCaching) {
  const type = TYPES[extname(file)] ?? "application/octet-stream";
  const caching = allowsCaching && /-[A-Z0-9]{8}\.\w+$/.test(file) ? "max-age=31536000, immutable" : "no-store";
  const base = { "Content-Type": type, "Cache-Control": caching, "X-Content-Type-Options": "nosniff" };
  if (!file.endsWith(".html")) return base;
  const policy = /http-equiv="Content-Security-Policy" content="([^"]+)"/.exec(readFileSync(file, "utf8"))?.[1];
  return policy ? { ...base, "Content-Security-Policy": policy } : base;
}
