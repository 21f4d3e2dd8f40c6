/** The page of a failed test has its cause before any diagram. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { builtProgram } from '../../scripts/build/testdata/built-program.ts';
import { createProject, ECHO_FILES, startCommand } from '../../src/runtime/sweeps/testdata/project.ts';

const program = join(await builtProgram(), 'quorate.mjs');
const MODES = { real: ['--seconds=1'], simulated: ['--schedules=5'] };

async function pageOf(mode: keyof typeof MODES, reply: string) {
  const folder = createProject({ ...ECHO_FILES, 'reply.cjs': `\nmodule.exports = (echo) => echo && ${reply};` });
  const flags = ['--workload=echo', '--nodes=2', `--mode=${mode}`, ...MODES[mode], '--html=page.html', '--json'];
  const { out } = await startCommand(program, folder, ['test', './echo.cjs', ...flags]).ended;
  const html = readFileSync(join(folder, 'page.html'), 'utf8');
  const [opening = '', diagram = ''] = html.slice(html.indexOf('<h1>')).split(/<\/?figure/);
  return { opening, diagram, finding: JSON.parse(out).findings[0] };
}

test.each(['real', 'simulated'] as const)('a %s run opens on the exception and its line', async (mode) => {
  const { opening } = await pageOf(mode, 'echo.missing.field');
  expect(opening).toMatch(/exited unexpectedly: TypeError: [^<]* at \S*reply\.cjs:2 /);
});

test('a real run marks the failing operation, and quotes its response as text', async () => {
  const { opening, diagram, finding } = await pageOf('real', "'<wrong>'");
  expect(finding.response).toContain('<wrong>');
  expect(opening).toMatch(/The failing operation.*⇒ [^<]*&#60;wrong&#62;/s);
  expect(diagram).toContain('fails the check');
});

test('a shrunk run has labelled messages, and no lane for an idle node', async () => {
  const { diagram } = await pageOf('simulated', "'wrong'");
  expect(diagram).toMatch(/echo_ok [^<]*wrong/);
  expect(new Set(diagram.match(/>n\d</g)).size).toBe(1);
});
