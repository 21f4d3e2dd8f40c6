/** Embeds the WebAssembly of PostgreSQL's parser and of SQLite, whose loaders expect a file next to a CommonJS module. */
import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import type { Plugin } from 'esbuild';

const DECLARATION = 'var wasmBinary;';

export const inlineWasm: Plugin = {
  name: 'inline-wasm',
  setup(build) {
    build.onLoad({ filter: /(?:wasm[\\/]libpg-query|node-sqlite3-wasm)\.js$/ }, ({ path }) => {
      const loader = readFileSync(path, 'utf8');
      if (!loader.includes('readBinary(file)') || !loader.includes(DECLARATION))
        throw new Error(`${path} has changed how it loads its WebAssembly`);
      const encoded = gzipSync(readFileSync(path.replace(/js$/, 'wasm'))).toString('base64');
      const read = `var readAsync=async()=>readBinary();readBinary=()=>require('node:zlib').gunzipSync(Buffer.from('${encoded}','base64'));`;
      // The loader detects Node.js by `__dirname`.
      return { contents: `var __dirname='.';${loader.replace(DECLARATION, DECLARATION + read)}` };
    });
  },
};
