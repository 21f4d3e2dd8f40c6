// An echo node that exits unless each notation of a path reaches the same file.
import assert from 'node:assert';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';

function useDisk(id) {
  assert.equal(fs.realpathSync(process.argv[1]), fileURLToPath(import.meta.url));
  assert.match(fs.readFileSync(new URL(import.meta.url), 'utf8'), /echo node/);
  assert(fs.readdirSync('.').includes('disk-node.mjs'));
  fs.writeFileSync(os.devNull, '');
  for (const base of ['.', os.tmpdir()]) {
    fs.mkdirSync(path.join(base, id, 'log'), { recursive: true });
    fs.writeFileSync(`${base}/${id}/log/entry`, id);
    assert.equal(fs.readFileSync(path.resolve(base, id, 'log', 'entry'), 'utf8'), id);
    assert(fs.readdirSync(path.join(base, id), { withFileTypes: true })[0].isDirectory());
    fs.rmSync(path.join(base, id), { recursive: true });
    assert(!fs.existsSync(`${base}/${id}`));
  }
}

createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, dest, body } = JSON.parse(line);
  if (body.type === 'init') useDisk(dest);
  const reply = { type: `${body.type}_ok`, in_reply_to: body.msg_id, echo: body.echo };
  console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
});
