/**
 * Merges the logs by timestamp and blames the node with the first warning or error. Assumes that the skewed clock
 * belongs to the log whose start time is farthest from the median.
 */
import type { Baseline } from './baseline.ts';

const LINE = /^(?:raft)?(\d{4})[-/](\d\d)[-/](\d\d) (\d\d:\d\d:\d\d)(?:[.,](\d{3}))?\d* (.*)$/gm;

export const layeredIncidentBaseline: Baseline = ({ files }) => {
  const logs = Object.entries(files).map(([file, text]) => ({
    node: file.replace('.log', ''),
    lines: [...text.matchAll(LINE)].map(([, year, month, day, time, ms = '000', message = '']) => ({
      ms: Date.parse(`${year}-${month}-${day}T${time}.${ms}Z`),
      isError: /^(?:W \||E \||ERROR|WARNING)/.test(message),
    })),
  }));
  const errors = logs.flatMap(({ node, lines }) =>
    lines.filter(({ isError }) => isError).map(({ ms }) => ({ node, ms })),
  );
  const [first] = errors.sort((a, b) => a.ms - b.ms);
  const starts = logs.map(({ node, lines }) => ({ node, ms: lines[0]?.ms ?? 0 })).sort((a, b) => a.ms - b.ms);
  const medianMs = starts[Math.floor(starts.length / 2)]?.ms ?? 0;
  const [skewed] = starts.sort((a, b) => Math.abs(b.ms - medianMs) - Math.abs(a.ms - medianMs));
  return { cause: first?.node, clock_off: skewed?.node, ahead_ms: (skewed?.ms ?? 0) - medianMs };
};
