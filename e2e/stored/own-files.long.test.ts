/** An output flag replaces the file that an earlier version wrote, unless somebody has changed it. */
import { rmSync, writeFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { openFixture } from './fixture.ts';

/** Each command writes another content than the stored one, because an equal file is always accepted. */
describe.each([
  ['page.html', 'quorum etcd --nodes 5 --html page.html'],
  ['picture.svg', 'quorum etcd --nodes 5 --svg picture.svg'],
  ['report.xml', 'check history.jsonl --consistency sequential --junit report.xml'],
  ['settings/istio.yaml', 'retry GET/b --target istio --out settings'],
])('%s of cc46dee0', (file, command) => {
  test.each([
    ['is replaced', '\n'],
    ['is replaced after a checkout with CRLF', '\r\n'],
  ])('%s', async (_, lineEnd) => {
    const { pathOf, read, run } = openFixture('own-files/cc46dee0');
    const stored = read(file);
    writeFileSync(pathOf(file), stored.replaceAll('\n', lineEnd));
    // Markup has its checksum inside, so another machine recognizes it too.
    if (!file.endsWith('.yaml')) rmSync(pathOf('state'), { recursive: true });
    expect(await run(command)).toMatchObject({ status: 0, stderr: expect.stringContaining(`replaced ${file}`) });
    expect(read(file).replaceAll('\r\n', '\n')).not.toBe(stored);
  });

  test('is kept after an edit', async () => {
    const { pathOf, read, run } = openFixture('own-files/cc46dee0');
    const edited = read(file).replace(/ (?=\w)/, '  ');
    writeFileSync(pathOf(file), edited);
    expect(await run(command)).toMatchObject({ status: 2, stderr: expect.stringContaining('file/exists') });
    expect(read(file)).toBe(edited);
  });
});
