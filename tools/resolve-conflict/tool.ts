import type { BriefAnswer } from '../../src/kernel/brief-answer.ts';
import { defineTool } from '../../src/runtime/registry/define-tool.ts';
import { answerConflict } from './handler.ts';
import { type ConflictReport, type ConflictRequest, conflictReportSchema, conflictRequestSchema } from './schema.ts';
import { specificChoice } from './script-choices.ts';

export const resolveConflict = defineTool({
  name: 'resolve_conflict',
  title: 'Resolve conflicts',
  description:
    'Orders versions or events by their clocks, merges them, and shows which updates each strategy or CRDT loses.',
  useWhen: 'replicas disagree',
  notFor: 'recorded histories',
  input: conflictRequestSchema,
  output: conflictReportSchema,
  examples: [
    {
      title: 'A cart written on both sides of a partition',
      input: {
        versions: [
          { id: 'v1', value: ['milk'], clock: { A: 1 }, timestamp: 1000, node: 'A' },
          { id: 'v2', value: ['milk', 'eggs'], clock: { A: 2 }, timestamp: 1200, node: 'A' },
          { id: 'v3', value: ['milk', 'tea'], clock: { A: 1, B: 1 }, timestamp: 1180, node: 'B' },
        ],
        clock_skew_ms: 50,
      },
    },
    {
      title: 'Vector clocks of events with messages',
      input: { operations: ['P1 sends m1 to P2', 'P2 local event', 'P2 receives m1', 'P1 local event'] },
    },
    {
      title: 'A set that three replicas write, under every type',
      input: { operations: ['A: add(x)', 'B merges A', 'A: remove(x)', 'B: add(x)', 'C: add(y)'], data_type: 'or_set' },
    },
    {
      title: 'Versions that have seen each other',
      input: {
        versions: [
          { value: 'x', clock: '["v2"]' },
          { value: 'y', clock: '["v1"]' },
        ],
      },
      fails: 'input/conflict',
    },
  ],
  run: (request) => answerConflict(request),
  brief: briefReport,
});

const ROWS_SHOWN_MAX = 10;
const EVENTS_SHOWN_MAX = 32;

type Compared = NonNullable<ConflictReport['comparison']>;
type Events = NonNullable<ConflictReport['events']>;

/** What a caller wrote comes back by its id, and whole only where it is the result. */
function briefReport(report: ConflictReport, request: ConflictRequest): BriefAnswer<ConflictReport> {
  const { merged, converges, siblings, lost_updates: lost, causality, relations, events, comparison } = report;
  const areEventsShown = events === undefined || events.length <= EVENTS_SHOWN_MAX;
  const compare = siblings === undefined ? briefPlays : briefResolutions;
  return {
    merged,
    converges,
    siblings: siblings?.map(({ id }) => ({ id })),
    lost_updates: lost?.slice(0, ROWS_SHOWN_MAX).map(({ id, because }) => ({ id, because })),
    causality: areEventsShown ? causality : { ...causality, longest_chain: undefined },
    relations: relations?.slice(0, ROWS_SHOWN_MAX),
    events: areEventsShown ? events : lastOfEachProcess(events),
    comparison: comparison && compare(comparison, request, siblings?.length),
    references: [],
    next_steps: [],
  };
}

/** The other ways to resolve a conflict, where there is one and the caller has not chosen. */
function briefResolutions(comparison: Compared, request: ConflictRequest, siblings = 0): Compared | undefined {
  const isChosen = request.strategy !== undefined || request.data_type !== undefined;
  return isChosen || siblings < 2 ? undefined : comparison.filter(({ strategy }) => strategy !== 'siblings');
}

/** A script under the strategy that the caller named, whose result is told already, or under each. */
function briefPlays(comparison: Compared, request: ConflictRequest): BriefAnswer<Compared> {
  const named = comparison.filter(({ strategy }) => strategy === specificChoice(request));
  if (named.length > 0) return named.map(({ strategy, replicas, note }) => ({ strategy, replicas, note }));
  return comparison.map(({ strategy, merged, replicas, converges, loses }) => ({
    strategy,
    merged,
    replicas,
    loses: loses.slice(0, ROWS_SHOWN_MAX),
    ...(converges === false && { converges }),
  }));
}

/**
 * Whose clocks hold everything before them. A process counts its own events, so others have its last count only
 * afterwards.
 */
function lastOfEachProcess(events: Events): Events {
  const last = new Map<string, Events[number]>();
  const highest = new Map<string, number>();
  for (const event of events) {
    for (const [process, count] of Object.entries(event.clock)) {
      if (count <= (highest.get(process) ?? 0)) continue;
      highest.set(process, count);
      last.set(process, event);
    }
  }
  return events.filter((event) => [...last.values()].includes(event));
}
