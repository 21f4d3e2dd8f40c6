/** Loaded with --require. Logs the functions of the changed files from V8's coverage, in the format of function-log.ts. */
'use strict';
const { appendFileSync, readFileSync } = require('node:fs');
const { fileURLToPath } = require('node:url');
const { isMainThread } = require('node:worker_threads');

const EPOCH_OFF = 255;
let changed;
let session;

if (isMainThread && !process.versions.bun && process.features.inspector && isOn()) install();

function install() {
  changed = new Map(Object.entries(JSON.parse(readFileSync(`${__dirname}/watched.json`, 'utf8'))));
  session = new (require('node:inspector').Session)();
  session.connect();
  session.post('Profiler.enable');
  session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: true });
  process.on('SIGWINCH', report).on('exit', report);
  log([{ pid: process.pid }]);
}

function isOn() {
  try {
    return readFileSync(`${__dirname}/epoch`)[0] !== EPOCH_OFF;
  } catch {
    return false;
  }
}

function report() {
  session?.post('Profiler.takePreciseCoverage', (_, coverage) => log(coverage?.result.flatMap(entriesOf) ?? []));
  if (isOn()) return;
  session?.post('Profiler.stopPreciseCoverage');
  session?.disconnect();
  session = undefined;
}

/** V8 lists the functions that have run, and those that they define. */
function entriesOf({ url, functions }) {
  const file = url.startsWith('file:') ? fileURLToPath(url) : url;
  // The offsets of TypeScript depend on how its types are erased.
  if (!changed.has(file) || file.endsWith('ts')) return [];
  const text = readFileSync(file, 'utf8');
  const [first] = functions;
  const isLoading = first.functionName === '' && first.ranges[0].startOffset === 0;
  // The offsets of a file that a loader has compiled do not apply to its source.
  if (isLoading && first.ranges[0].endOffset !== text.length) changed.delete(file);
  if (!changed.has(file)) return [];
  const called = functions.slice(Number(isLoading)).flatMap(({ ranges: [whole] }) => (whole.count > 0 ? whole : []));
  return [
    { file, ranges: called.map(({ startOffset, endOffset }) => [startOffset, endOffset]) },
    ...linesThatRan(text, changed.get(file), functions).map((line) => ({ file, line })),
  ];
}

/** A line has run if its innermost block has, and no part of it was skipped. */
function linesThatRan(text, lines, functions) {
  const blocks = functions.flatMap(({ ranges }) => ranges);
  const starts = [0, ...[...text.matchAll(/\n/g)].map(({ index }) => index + 1), text.length];
  return lines.filter((line) => {
    const code = text.slice(starts[line - 1], starts[line]);
    const [from, to] = [code.search(/\S/), code.trimEnd().length].map((column) => starts[line - 1] + column);
    const overlapping = blocks.filter(({ startOffset, endOffset }) => startOffset < to && from < endOffset);
    const innermost = overlapping.findLastIndex(({ startOffset, endOffset }) => startOffset <= from && to <= endOffset);
    return overlapping.length > 0 && overlapping.slice(Math.max(0, innermost)).every(({ count }) => count > 0);
  });
}

function log(entries) {
  appendFileSync(`${__dirname}/functions.log`, entries.map((entry) => `${JSON.stringify(entry)}\n`).join(''));
}
