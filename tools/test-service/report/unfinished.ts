/** The result of a service test that continues after its call. */
import type { SearchRecord } from '../../../src/engines/services/search/search-record.ts';
import { unknownBecause } from '../../../src/kernel/services/coded-verdict.ts';
import type { Text } from '../../../src/kernel/text.ts';
import type { TestReport } from '../../testing/schema.ts';
import { unfinishedTest } from '../../testing/unfinished-test.ts';

/** There is no `record` before the first schedule. */
export function unfinishedServiceTest(status: Text, seed: number | undefined, record?: SearchRecord): TestReport {
  const report = unfinishedTest(status, 'real', seed);
  const exercised = { schedules: record?.schedules ?? 0, round_trips: record?.coverage.roundTrips ?? 0 };
  return {
    ...report,
    ...unknownBecause({ code: 'search/stopped', message: status }, { basis: 'observed', exercised }),
    statistics: { ...report.statistics, ...record?.coverage.responses },
    steps: [],
    sequence_diagram: 'sequenceDiagram',
  };
}
