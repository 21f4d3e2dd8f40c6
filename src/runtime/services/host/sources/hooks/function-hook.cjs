/** Loaded with --require. Logs the functions of the changed files from V8's coverage, in the format of function-log.ts. */
'use strict';
const { appendFileSync, readFileSync } = require('node:fs');
const { SourceMap } = require('node:module');
const { fileURLToPath } = require('node:url');
const { isMainThread } = require('node:worker_threads');

const EPOCH_OFF = 255;
const INLINE_MAP = /\/\/# sourceMappingURL=data:[^,]*;base64,(\S+)\s*(?:\/\/.*\s*)?$/;
/** By script: the result of `originalOffsets`, if a loader has compiled it. */
const compiled = new Map();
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
  if (session) log(call('Profiler.takePreciseCoverage')?.result.flatMap(entriesOf) ?? []);
  if (isOn()) return;
  session?.post('Profiler.stopPreciseCoverage');
  session?.disconnect();
  session = undefined;
}

/** A session of the own thread answers at once. */
function call(method, parameters) {
  let answer;
  session.post(method, parameters, (_, result) => {
    answer = result;
  });
  return answer;
}

/** V8 lists the functions that have run, and those that they define. */
function entriesOf({ url, scriptId, functions }) {
  const file = url.startsWith('file:') ? fileURLToPath(url) : url;
  if (!changed.has(file)) return [];
  const text = readFileSync(file, 'utf8');
  const [first] = functions;
  const isLoading = first.functionName === '' && first.ranges[0].startOffset === 0;
  if (isLoading && (first.ranges[0].endOffset !== text.length || file.endsWith('ts')))
    compiled.set(scriptId, originalOffsets(sourceOf(scriptId), text));
  const originalOf = compiled.get(scriptId);
  if (compiled.has(scriptId) && !originalOf) return [];
  const own = originalOf ? functions.flatMap((each) => inSource(each, originalOf)) : functions;
  const called = own.filter((each) => each.ranges[0].count > 0 && !(isLoading && each === first));
  const ranges = called.map(({ ranges: [whole] }) => [whole.startOffset, whole.endOffset]);
  return [
    originalOf ? { file, starts: ranges.map(([start]) => start) } : { file, ranges },
    ...linesThatRan(text, changed.get(file), own).map((line) => ({ file, line })),
  ];
}

/** Omits the script, the initializers of classes, and the helpers of the compiler, which have no extent in the source. */
function inSource({ functionName, ranges }, originalOf) {
  const [start, last] = [ranges[0].startOffset, ranges[0].endOffset - 1].map(originalOf);
  const isScript = functionName === '' && ranges[0].startOffset === 0;
  if (isScript || functionName.startsWith('<') || !(start < last)) return [];
  return {
    ranges: ranges.map(({ startOffset, endOffset, count }) => ({
      startOffset: originalOf(startOffset),
      endOffset: originalOf(endOffset - 1) + 1,
      count,
    })),
  };
}

/** The debugger stays enabled, because V8 discards the coverage of blocks when it is disabled. */
function sourceOf(scriptId) {
  call('Debugger.enable');
  call('Debugger.setSkipAllPauses', { skip: true });
  return call('Debugger.getScriptSource', { scriptId })?.scriptSource ?? '';
}

/** Returns a function from an offset of `code` to that of its token in `text`, if the code has an inline source map. */
function originalOffsets(code, text) {
  // Node.js replaces types with spaces, and appends a comment.
  if (code.startsWith('\n\n//# sourceURL=', text.length)) return (offset) => offset;
  // A loader combines its map with that of a build, which leads to another file.
  const encoded = !text.includes('//# sourceMappingURL=') && INLINE_MAP.exec(code)?.[1];
  const map = encoded && parseMap(encoded);
  if (!map) return undefined;
  const [generated, original] = [code, text].map(lineStarts);
  return (offset) => {
    const line = generated.findLastIndex((start) => start <= offset);
    const { originalLine, originalColumn } = map.findEntry(line, offset - generated[line]);
    return original[originalLine] + originalColumn;
  };
}

function parseMap(encoded) {
  try {
    return new SourceMap(JSON.parse(Buffer.from(encoded, 'base64').toString()));
  } catch {
    return undefined;
  }
}

function lineStarts(text) {
  return [0, ...[...text.matchAll(/\n/g)].map(({ index }) => index + 1)];
}

/** A line has run if its innermost block has, and no part of it was skipped. */
function linesThatRan(text, lines, functions) {
  const blocks = functions.flatMap(({ ranges }) => ranges);
  const starts = [...lineStarts(text), text.length];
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
