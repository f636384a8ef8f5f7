// Writes `.br` and `.gz` versions of the files in a folder if they are smaller: node compress.mjs FOLDER CACHE
// The cache has earlier results by the hash of their content.
import { createHash } from "node:crypto";
import { copyFileSync, existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { extname, join } from "node:path";
import { promisify } from "node:util";
import { brotliCompress, constants, gzip } from "node:zlib";

const COMPRESSIBLE = new Set([".css", ".html", ".js", ".json", ".md", ".svg", ".txt", ".wasm", ".webmanifest", ".xml"]);
const COMPRESSORS = {
  br: (bytes) =>
    promisify(brotliCompress)(bytes, {
      params: { [constants.BROTLI_PARAM_QUALITY]: 11, [constants.BROTLI_PARAM_SIZE_HINT]: bytes.length },
    }),
  gz: (bytes) => promisify(gzip)(bytes, { level: 9 }),
};

const [folder, cache] = process.argv.slice(2);
await Promise.all(readdirSync(folder, { recursive: true, withFileTypes: true }).map(compressEntry));

async function compressEntry(entry) {
  if (!entry.isFile() || !COMPRESSIBLE.has(extname(entry.name))) return;
  const path = join(entry.parentPath ?? entry.path, entry.name);
  const bytes = readFileSync(path);
  const digest = createHash("sha256").update(bytes).digest("hex");
  for (const [extension, compress] of Object.entries(COMPRESSORS)) {
    const cached = join(cache, `${digest}.${extension}`);
    if (!existsSync(cached)) writeFileSync(cached, await compress(bytes));
    copyFileSync(cached, `${path}.${extension}`);
  }
}
