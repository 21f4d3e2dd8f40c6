/**
 * Logs with a known cause. `testdata/runs/` holds what was kept of the logs of real clusters to which something was
 * done; `testdata/cases/` holds a few lines each that show what a detector must find, and what it must rule out.
 */

import { describe, expect, test } from 'vitest';
import { diagnose } from './diagnose.ts';
import { assembleTestIncident, readTestLog } from './testdata/all-formats.ts';
import { readRuns } from './testdata/runs.ts';

describe.each(['runs', 'cases'])('%s', (folder) => {
  test.each(readRuns(folder))('$name', ({ accept, never, clocks, logs }) => {
    const incident = assembleTestIncident(
      logs.map(({ name, text }, source) => readTestLog({ name, text: [text] }, source)),
    );
    const { findings } = diagnose(incident);

    expect(accept).toContain(findings[0]?.mode);
    const reported = findings.flatMap(({ mode, consequences }) => [mode, ...consequences.map((each) => each.mode)]);
    expect(reported.filter((mode) => never.includes(mode))).toEqual([]);

    for (const [node, offsetMs] of clocks.entries())
      expect(Math.abs((incident.writers[node]?.offset.offsetMs ?? 0) - offsetMs)).toBeLessThan(200);

    for (const { source, line } of findings.flatMap(({ evidence }) => evidence)) {
      const cited = logs[source]?.text.split('\n')[line - 1] ?? '';
      const known = incident.events.find((event) => event.source === source && event.line === line);
      const [event] = readTestLog({ name: 'cited', text: [cited] }, 0).events;
      expect({ line, cited, type: event?.type }).toEqual({ line, cited, type: known?.type });
    }
  });
});
