import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { runQuorate } from './testdata/run-quorate.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-tlc-'));
const library = join(folder, 'lib');
afterAll(() => rmSync(folder, { recursive: true }));
mkdirSync(library);
writeFileSync(
  join(library, 'M.tla'),
  String.raw`---- MODULE M ----
EXTENDS Naturals, TLC
CONSTANT N
ASSUME N > 0
VARIABLE x
Init == x = 0
Up == x < N /\ x' = x + 1
Next == Up \/ (x = N /\ x' = 0)
Spec == Init /\ [][Next]_x /\ WF_x(Next)
Small == x < 2
Positive == x > 0
Grows == [][x' > x]_x
Settles == <>[](x = N)
Always == []Small
Asserting == Assert(x < 1, "large") /\ Next
Failing == x' = <<1>>[x + 1]
Undefined == <<1>>[x + 1] = 1
====
`,
);

function moduleWith(text: string, config?: string): string {
  const path = join(mkdtempSync(join(folder, 'case-')), 'MC');
  writeFileSync(`${path}.tla`, `---- MODULE MC ----\n${text}\n====`);
  if (config !== undefined) writeFileSync(`${path}.cfg`, config);
  return path;
}

const tlc = (...args: string[]) =>
  runQuorate(['tlc', '-Xmx1g', `-DTLA-Library=${library}`, '-cp', 'tla2tools.jar', 'tlc2.TLC', ...args], '', 80, {
    environment: { SIZE: '4', SECRET: 'x' },
  });
const SPEC = 'CONSTANT N = 2 SPECIFICATION Spec';

// The exit codes and lines are those of TLC at tlaplus/tlaplus cc6b616.
test.each([
  [SPEC, 0, '4 states generated, 3 distinct states found, 0 states left on queue.'],
  ['CONSTANT N = 0 SPECIFICATION Spec', 10, 'Error: Assumption line 4, col 8 to line 4, col 12 of module M is false.'],
  ['CONSTANT N = 2 INIT Init NEXT Up', 11, 'Error: Deadlock reached.'],
  [`${SPEC} INVARIANT Small`, 12, 'Error: Invariant Small is violated.'],
  [`${SPEC} INVARIANT Positive`, 12, 'Error: Invariant Positive is violated by the initial state:'],
  [`${SPEC} PROPERTY Always`, 12, 'The depth of the complete state graph search is 3.'],
  [`${SPEC} PROPERTY Grows`, 13, 'Error: Action property Grows is violated.'],
  [`${SPEC} PROPERTY Settles`, 13, 'Error: Temporal property Settles was violated.'],
  [`${SPEC} PROPERTY Positive`, 13, 'Error: Property Positive is violated by the initial state:'],
  ['CONSTANT N = 2 INIT Init NEXT Asserting', 14, '2 states generated, 2 distinct states found'],
  ['CONSTANT N = 2 INIT Init NEXT Failing', 75, 'State 1: <Initial predicate>'],
  [`${SPEC} INVARIANT Undefined`, 76, '2 states generated, 2 distinct states found'],
  [`${SPEC} INVARIANT Missing`, 151, 'Missing'],
  ['SPECIFICATION Spec', 151, 'constant'],
])('%s exits with %i', async (config, exitCode, line) => {
  expect(await tlc(moduleWith('EXTENDS M', config))).toMatchObject({ exitCode, out: expect.stringContaining(line) });
});

test.each([
  ['EXTENDS Missing', SPEC, 150],
  [
    'EXTENDS M, ShiViz, HTML, Variants\nASSUME VariantFilter("A", {Variant("A", 1), Variant("B", 2)}) = {1}',
    `${SPEC} ALIAS Missing`,
    0,
  ],
  ['EXTENDS M, IOUtils\nASSUME DOMAIN IOEnv = {"SIZE"} /\\ atoi(IOEnv.SIZE) = 4', SPEC, 0],
  [
    "EXTENDS M\nCrash(k) == x' = k\nAll == Next \\/ Crash(9)",
    'CONSTANT N = 1 Crash <- FALSE INIT Init NEXT All INVARIANT Small',
    0,
  ],
  [
    'VARIABLE x\nI == INSTANCE M WITH N <- 2\nJ == INSTANCE M WITH N <- 2\nYes == TRUE\nInv == I!Positive /\\ (x = 0 => ~J!Positive)',
    'CONSTANT I!Positive <- Yes SPECIFICATION I!Spec INVARIANT Inv',
    0,
  ],
])('%j with %s exits with %i', async (text, config, expected) => {
  const { exitCode, out, err } = await tlc(moduleWith(text, config));
  expect(exitCode, out + err).toBe(expected);
});

test('applies flags on either side of the module', async () => {
  const config = moduleWith('', 'CONSTANT N = 2 INIT Init NEXT Up');
  expect(
    (await tlc('-deadlock', 'M.tla', '-config', config, '-checkpoint', '0', '-dump', 'dot', config)).exitCode,
  ).toBe(0);
  expect(readFileSync(`${config}.dot`, 'utf8')).toContain('1 -> 2 [label="Up"];');
  expect(await tlc('-simulate', 'num=3', '-depth', '5', moduleWith('EXTENDS M', SPEC))).toMatchObject({ exitCode: 0 });
});

test.each([
  [SPEC, '2193:0', 'Model checking completed'],
  [`${SPEC} INVARIANT Small`, '2110:1 2121:1 2217:4 2217:4 2217:4', '@!@!@\n1: <Initial predicate>\n'],
  [
    `${SPEC} PROPERTY Settles`,
    '2116:1 2264:1 2217:4 2217:4 2217:4 2122:4',
    '\n1: Back to state\n@!@!@ENDMSG 2122 @!@!@',
  ],
])('-tool frames the messages of %s', async (config, codes, text) => {
  const { out } = await tlc('-tool', moduleWith('EXTENDS M', config));
  expect(out.match(/(?<=^@!@!@STARTMSG )\S+/gm)?.join(' ')).toBe(`${codes} 2199:0 2194:0 1000:0 2186:0`);
  expect(out).toContain(text);
});

test('-userFile receives the printed values, and a dead action is named', async () => {
  const text = 'EXTENDS M\nASSUME PrintT("hello")\nDead == x > N /\\ x\' = 0\nAll == Next \\/ Dead';
  const path = moduleWith(text, 'CONSTANT N = 2 INIT Init NEXT All');
  const { out } = await tlc('-userFile', `${path}.txt`, path);
  expect(readFileSync(`${path}.txt`, 'utf8')).toBe('"hello"\n');
  expect(out).toMatch(/^Model checking completed.*Dead never fired\./s);
});

test('-generate simulates, with the options of JAVA_OPTS', async () => {
  const args = ['tlc', '-generate', 'num=3', moduleWith('EXTENDS M', SPEC)];
  const { out } = await runQuorate(args, '', 80, { environment: { JAVA_OPTS: `-DTLA-Library=${library}` } });
  expect(out).toContain('Simulation using seed');
});

test.each(['-dfid', '-workers', '-Dtlc2.overrides.TLCOverrides=X'])('refuses %s by name', async (flag) => {
  expect(await tlc(flag, 'M')).toMatchObject({ exitCode: 255, err: expect.stringContaining(flag) });
});

test('quorate spec parses without constants, and rejects a missing folder', async () => {
  const parse = (path: string) => runQuorate(['spec', `${moduleWith('EXTENDS M')}.tla`, '--parse-only', '-I', path]);
  expect((await parse(library)).exitCode).toBe(0);
  expect(await parse(`${library}s`)).toMatchObject({ exitCode: 2, err: expect.stringContaining('does not exist') });
});

test('an edited translation withholds holds, unless it is selected', async () => {
  const path = moduleWith(
    "(* --algorithm A { variable x = 0; { a: x := 0 } } *)\n\\* BEGIN TRANSLATION\nVARIABLE x\nSpec == x = 0 /\\ [][x' = 1]_x\n\\* END TRANSLATION\nZero == x = 0",
    'SPECIFICATION Spec INVARIANT Zero',
  );
  expect((await runQuorate(['spec', `${path}.tla`])).exitCode).toBe(3);
  expect((await runQuorate(['spec', `${path}.tla`, '--use-translation'])).exitCode).toBe(1);
  expect((await tlc(path)).exitCode).toBe(12);
});

test('stopAfter ends an endless search successfully', async () => {
  const endless = moduleWith("EXTENDS Naturals\nVARIABLE x\nInit == x = 0\nNext == x' = x + 1", 'INIT Init NEXT Next');
  let clockMs = 0;
  const services = () => ({ nowMs: () => (clockMs += 100) });
  expect(
    await runQuorate(['tlc', '-Dtlc2.TLC.stopAfter=1', '-workers', '1', endless], '', 80, { services }),
  ).toMatchObject({
    exitCode: 0,
    out: expect.stringContaining('Stopped by stopAfter.'),
  });
});
