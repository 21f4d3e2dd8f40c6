/**
 * BPMN 2.0 (OMG formal/2011-01-03), ready for Camunda 8: a task for each activity, with its compensation at the
 * boundary, and a gateway to the path back after each activity that can refuse.
 *
 * - An engine compensates only completed tasks. A task that fails permanently may still have taken effect, so workers
 *   complete it with `done` false instead of throwing an error, and its own compensation runs first.
 * - Each event on the path back names the activity that it compensates. One event for all would be shorter, but some
 *   engines then run the compensations at the same time (Camunda 8) instead of in reverse.
 * - BPMN cannot express timeouts, delays and idempotency keys: workers find them in the headers of their job.
 */
import type { Activity } from '../plan.ts';
import { type Flow, type Node, writeBpmn, xml } from './bpmn-document.ts';
import { CONTRACT, type DefinitionTarget, ORCHESTRATED, undoKey, warnOfLeftovers } from './definition.ts';
import { nameOperations, type OperationNames, type Spelling } from './operation-names.ts';

/** The largest number of the engine: an attempt every second for 68 years. */
const RETRIES_MAX = 2 ** 31 - 1;
const ADVICE =
  'Workers complete a job with done = false if its step is refused, or if the last attempt at a step that can be undone has failed. ' +
  'In the idempotency key in the headers, {transaction} stands for the key of the process instance. ' +
  CONTRACT;
/** Letters and digits only, since a leading equals sign would start an expression. */
const JOBS: Spelling = { separator: '-', lengthMax: 100 };

export const BPMN: DefinitionTarget = {
  name: 'bpmn',
  title: 'BPMN 2.0 for Camunda 8',
  format: 'xml',
  patterns: ORCHESTRATED,
  validatedBy: 'bpmn-moddle 10.3 with zeebe-bpmn-moddle 2.0, and all recommended rules of bpmnlint 11',
  emit: ({ name, activities }) => {
    const jobs = nameOperations(activities, JOBS);
    const nodes = [
      event('start', 'startEvent', 'start', 0, 'steps'),
      ...activities.flatMap((activity, index) => nodesOf(activity, index, jobs)),
      event('done', 'endEvent', 'done', activities.length + 1, 'steps'),
      ...(activities.some(mayRefuse) ? [event('undone', 'endEvent', 'undone', 0, 'way back')] : []),
    ];
    return writeBpmn(name, ADVICE, ...joined(nodes, [...flowsForward(activities), ...flowsBack(activities)]));
  },
  warn: (plan) => [
    ...warnOfLeftovers(plan),
    ...nameOperations(plan.activities, JOBS).surprises,
    'BPMN has no idempotency keys, timeouts or delays: workers must apply those in the headers of their jobs.',
  ],
};

const mayRefuse = ({ kind }: Activity): boolean => kind !== 'retriable';

function nodesOf(activity: Activity, index: number, jobs: OperationNames): Node[] {
  const { name, action, compensation, retry } = activity;
  const column = index + 1;
  const type = jobs.of(activity, action);
  const nodes = [job(`step_${column}`, name, type, retry.maxAttempts, activity, { column, row: 'steps' })];
  if (mayRefuse(activity)) {
    const attributes = { name: `${name} done?`, default: `from_decision_${column}` };
    nodes.push({ id: `decision_${column}`, tag: 'exclusiveGateway', attributes, column, row: 'steps', isBeside: true });
  }
  if (compensation === undefined) return nodes;
  const undo = `undo ${name}`;
  const definition = `compensate_${column}`;
  const undone = { ...activity, idempotencyKey: undoKey(activity) };
  const place = { column, row: 'compensations' } as const;
  const handler = job(`undo_${column}`, undo, jobs.of(activity, compensation), undefined, undone, place);
  return [
    ...nodes,
    {
      ...event(`undoable_${column}`, 'boundaryEvent', undo, column, 'boundaries'),
      attributes: { name: undo, attachedToRef: `step_${column}`, cancelActivity: true },
      definition: xml('bpmn:compensateEventDefinition', { id: `${definition}_caught` }),
    },
    { ...handler, attributes: { ...handler.attributes, isForCompensation: true } },
    {
      ...event(`back_${column}`, 'intermediateThrowEvent', undo, column, 'way back'),
      definition: xml('bpmn:compensateEventDefinition', { id: definition, activityRef: `step_${column}` }),
    },
  ];
}

function event(id: string, tag: Node['tag'], name: string, column: number, row: Node['row']): Node {
  return { id, tag, attributes: { name }, column, row };
}

function job(
  id: string,
  name: string,
  type: string,
  maxAttempts: number | undefined,
  { step, timeoutMs, retry, idempotencyKey }: Activity,
  place: Pick<Node, 'column' | 'row'>,
): Node {
  const headers = {
    step,
    idempotency_key: idempotencyKey,
    timeout_ms: timeoutMs,
    first_delay_ms: retry.initialDelayMs,
    longest_delay_ms: retry.maxDelayMs,
    delay_multiplier: retry.multiplier,
  };
  const extension = [
    xml('zeebe:taskDefinition', { type, retries: maxAttempts ?? RETRIES_MAX }),
    xml('zeebe:taskHeaders', {}, ...Object.entries(headers).map(([key, value]) => xml('zeebe:header', { key, value }))),
  ];
  return { id, tag: 'serviceTask', attributes: { name }, extension, ...place };
}

function flowsForward(activities: readonly Activity[]): Flow[] {
  const last = activities.length;
  return [
    { id: 'from_start', source: 'start', target: last === 0 ? 'done' : 'step_1' },
    ...activities.flatMap((activity, index): Flow[] => {
      const column = index + 1;
      const target = column === last ? 'done' : `step_${column + 1}`;
      if (!mayRefuse(activity)) return [{ id: `from_step_${column}`, source: `step_${column}`, target }];
      return [
        { id: `from_step_${column}`, source: `step_${column}`, target: `decision_${column}` },
        { id: `from_decision_${column}`, source: `decision_${column}`, target, name: 'yes' },
      ];
    }),
  ];
}

function flowsBack(activities: readonly Activity[]): Flow[] {
  /** Where the path back starts: at the last activity up to this column that can be undone. */
  const wayBack = (column: number): string => {
    const index = activities.findLastIndex(({ compensation }, at) => at < column && compensation !== undefined);
    return index < 0 ? 'undone' : `back_${index + 1}`;
  };
  return activities.flatMap((activity, index): Flow[] => {
    const column = index + 1;
    const refusal = { id: `refused_${column}`, source: `decision_${column}`, target: wayBack(column), name: 'no' };
    const caught = `undoable_${column}`;
    const handler = `undo_${column}`;
    return [
      ...(mayRefuse(activity) ? [{ ...refusal, condition: '=done = false' }] : []),
      ...(activity.compensation === undefined
        ? []
        : [
            { id: `from_back_${column}`, source: `back_${column}`, target: wayBack(column - 1) },
            { id: `undone_by_${column}`, source: caught, target: handler, isAssociation: true },
          ]),
    ];
  });
}

/** Flows are joined by a gateway. */
function joined(nodes: readonly Node[], flows: readonly Flow[]): [Node[], Flow[]] {
  const crowded = nodes.filter(({ id }) => flows.filter(({ target }) => target === id).length > 1);
  const joins = crowded.map(({ id, column, row }): Node => {
    return { id: `join_${id}`, tag: 'exclusiveGateway', attributes: {}, column, row, isBeside: true };
  });
  const redirected = flows.map((flow) => {
    return crowded.some(({ id }) => id === flow.target) ? { ...flow, target: `join_${flow.target}` } : flow;
  });
  const added = crowded.map(({ id }): Flow => ({ id: `from_join_${id}`, source: `join_${id}`, target: id }));
  return [
    [...nodes, ...joins],
    [...redirected, ...added],
  ];
}
