/** The oracle is Python's expat, a conforming XML parser. */
import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { hasProgram } from '../../scripts/testdata/has-program.ts';
import { renderJunit } from './junit.ts';

const PARSE = `import json, sys, xml.etree.ElementTree as tree
root = tree.parse(sys.stdin.buffer)
print(json.dumps([root.find('.//testsuite').get('name'), root.find('.//testcase').get('name'), root.find('.//failure').get('message')]))`;

function roundTrip(text: string): unknown {
  const tests = [{ name: text, seconds: 0, problem: { kind: 'failure', message: text } } as const];
  const input = renderJunit([{ name: text, tests }]);
  return JSON.parse(execFileSync('python3', ['-c', PARSE], { input, encoding: 'utf8', maxBuffer: 2 ** 24 }));
}

test.runIf(hasProgram('python3'))(
  'a report is well-formed with every UTF-16 code unit in its names and messages (needs Python)',
  () => {
    const units = Array.from({ length: 0x1_0000 }, (_, unit) => String.fromCharCode(unit));
    expect(roundTrip(units.join(' '))).toHaveLength(3);
  },
);

test.runIf(hasProgram('python3'))(
  'markup and astral characters survive, and forbidden characters are replaced (needs Python)',
  () => {
    const kept = `<a b="c" d='e'>&amp; ]]> \u{1f600}\u{10ffff}`;
    expect(roundTrip(`${kept}\ufffe\uffff\ud800\0\n`)).toEqual(Array(3).fill(`${kept}\ufffd\ufffd\ufffd  `));
  },
);
