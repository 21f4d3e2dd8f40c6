/**
 * Merges the logs by time and takes the first log with a warning or an error as the cause; the clock that is off belongs
 * to the log whose first line is furthest from where the others begin.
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
  const begins = logs.map(({ node, lines }) => ({ node, ms: lines[0]?.ms ?? 0 })).sort((a, b) => a.ms - b.ms);
  const usualMs = begins[Math.floor(begins.length / 2)]?.ms ?? 0;
  const [off] = begins.sort((a, b) => Math.abs(b.ms - usualMs) - Math.abs(a.ms - usualMs));
  return { cause: first?.node, clock_off: off?.node, ahead_ms: (off?.ms ?? 0) - usualMs };
};
