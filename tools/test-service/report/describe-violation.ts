/** The title and the rows of a violation. */

import { CALLS, RESPONSES } from '../../../src/engines/services/model/outcome.ts';
import type { TopologyFault } from '../../../src/engines/services/model/schedule.ts';
import type {
  Difference,
  FieldDifference,
  Mismatch,
  RaceError,
  Violation,
} from '../../../src/engines/services/model/violation.ts';
import type { NoteReason } from '../../../src/engines/services/oracles/notes.ts';
import type { Json } from '../../../src/kernel/canonical-json.ts';
import { variableText } from '../../../src/kernel/services/expand-variables.ts';
import { oneLine } from '../../../src/render/diagrams/describe-event.ts';

const DIFFERENCES_MAX = 10;
const VALUE_LENGTH_MAX = 60;

const TITLES: Readonly<
  Record<Mismatch['kind'] | 'hang' | 'incompatible' | 'stale-connection' | TopologyFault, string>
> = {
  state: 'The final state matches no serial order',
  refusal: 'The final state matches no serial order of the requests that succeeded',
  partial: 'The request took effect only in part',
  acknowledgement: 'The final state matches no serial order with these responses',
  expiring: 'An expiring key has a value that no serial order gives it',
  leak: 'A response has the data of another request',
  response: 'A response matches no serial order',
  'early-response': 'A response precedes its commit, so the next request misses its effect',
  regression: 'The serial result changed',
  incompatible: 'The versions are incompatible',
  hang: 'A request hangs',
  lag: 'Replica lag makes a request fail',
  stop: 'A shutdown makes a request in flight fail',
  failover: 'A request keeps failing after a failover',
  'stale-connection': 'A connection keeps writing to the old primary',
};

const NOTES: Readonly<Record<NoteReason, string>> = {
  response: 'only a response differs from the serial orders',
  timestamp: 'only a past time differs',
  bookkeeping: 'only bookkeeping differs',
  idempotent: 'both requests can succeed, which is idempotent',
  'unsent-call': 'a kill can leave an outside call unsent, but changes no other data',
  'job-in-progress': 'a request ran between two transactions of a job. May the work that the job had begun remain?',
  'job-retried': 'a job was retried, and only its record of the attempts differs',
  'job-compensated': 'a customer acted at a vendor too late, and the service made another call. Does that undo it?',
  'job-failed': 'a job recorded a failed call, and did not run again. Must anything be undone or sent again?',
  'stalled-process': 'a process that stalls for longer than its lock overwrites the next holder',
  compensated: 'another call may compensate for the fault',
  reported: 'a call is lost, but the response differs and may say so',
  'access-token': 'the call only fetches an access token',
};

export function titleOf(violation: Violation): string {
  if (violation.kind === 'check') return violation.check;
  if (violation.kind === 'failed-request') return TITLES[violation.fault];
  if (violation.kind !== 'error') return TITLES[violation.kind];
  const code = violation.errors[0]?.code;
  return Number(code) < 500
    ? `A race causes a store error, and the request fails with ${describeStatus(code)}`
    : `A race causes a ${code}`;
}

export function rowsOf(violation: Violation | undefined): readonly string[] {
  if (violation === undefined || violation.kind === 'check') return violation?.rows ?? [];
  if (violation.kind === 'failed-request')
    return violation.attempts.map(
      ({ actor, method, path, status, attempt }) =>
        `${actor}'s ${method} ${path} got ${status ?? 'no response'} in attempt ${attempt}`,
    );
  if (violation.kind === 'stale-connection')
    return [
      `${violation.store} rejected the writes on one connection of ${violation.actor} for ${Math.round(violation.forMs / 1_000)} s`,
    ];
  if (violation.kind === 'hang') return violation.actors.map((actor) => `${actor} got no response within a day`);
  if (violation.kind === 'error') return [...new Set(violation.errors.map(describeError))];
  if (violation.kind === 'incompatible') return [];
  return violation.differences.slice(0, DIFFERENCES_MAX).map((each) => describeDifference(each, violation.kind));
}

export function describeNote(reason: NoteReason, violation: Violation): string {
  return `${NOTES[reason]} (${oneLine(violation.check ?? rowsOf(violation)[0] ?? '', 3 * VALUE_LENGTH_MAX)})`;
}

/** GraphQL reports an error in a successful response. */
function describeStatus(code: RaceError['code'] | undefined): string {
  return Number(code) < 300 ? `an error in a ${code} response` : `${code}`;
}

function describeError(error: RaceError): string {
  return error.code === 'deadlock'
    ? `${error.store} aborted the transaction of ${error.actor} to end a deadlock`
    : `${error.actor}'s ${error.request} got ${describeStatus(error.code)}${error.isRepaired ? ', and a retry succeeded' : ''}`;
}

export function describeDifference(
  { source, resource, got, serial, fields }: Difference,
  kind: Mismatch['kind'],
): string {
  if (kind === 'regression') {
    const listOf = (value: Json): string => [value].flat().map(variableText).join(', ') || 'unchanged';
    return `${source}: ${fields.map((each) => `${each.name} was ${listOf(each.serial)} and is ${listOf(each.got)}`).join(', ')}`;
  }
  if (got === undefined || serial === undefined)
    return `only in ${got ? 'this run' : 'the closest serial order'}: ${source} ${JSON.stringify(got ?? serial)}`;
  const place =
    source === RESPONSES ? `the response to ${resource}` : source === CALLS ? variableText(got.call) : resource;
  return `${place}: ${fields.map(describeField).join(', ') || 'its references differ'}`;
}

/** A long value is shown from where it begins to differ. */
function describeField({ name, got, serial }: FieldDifference): string {
  const [own, other] = [JSON.stringify(got), JSON.stringify(serial)];
  let common = 0;
  while (common < own.length && own[common] === other[common]) common += 1;
  const start = common > VALUE_LENGTH_MAX / 2 ? common - VALUE_LENGTH_MAX / 4 : 0;
  const excerpt = (text: string): string => (start > 0 ? '…' : '') + oneLine(text.slice(start), VALUE_LENGTH_MAX);
  return `${name} is ${excerpt(own)} instead of ${excerpt(other)}`;
}
