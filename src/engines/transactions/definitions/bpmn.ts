/**
 * Generates BPMN 2.0 (OMG formal/2011-01-03) for Camunda 8: a task per activity with its compensation on the boundary,
 * and a gateway to the rollback path after each activity that can be rejected.
 *
 * - Engines compensate only completed tasks. A permanently failed task may still have taken effect, so workers complete
 * it with `done` set to false instead of throwing an error, and its own compensation runs first.
 * - Each event on the rollback path names the activity that it compensates. A single event would be shorter, but some
 * engines (Camunda 8) would then run the compensations concurrently instead of in reverse order.
 * - BPMN cannot express timeouts, delays or idempotency keys, so they are passed to workers as job headers.
 */
import type { Activity } from '../plan.ts';
import { type Flow, type Node, writeBpmn, xml } from './bpmn-document.ts';
import { CONTRACT, type DefinitionTarget, ORCHESTRATED, undoKey, warnUncompensated } from './definition.ts';
import { type NameFormat, nameOperations, type OperationNames } from './operation-names.ts';

/** The engine's maximum: one attempt per second for 68 years. */
const RETRIES_MAX = 2 ** 31 - 1;
const DOCUMENTATION =
  'Workers complete a job with done = false if its step is rejected, or if the last attempt of a compensatable step has failed. ' +
  'In the idempotency key header, {transaction} is a placeholder for the process instance key. ' +
  CONTRACT;
/** Letters and digits only, since a leading equals sign would start an expression. */
const JOBS: NameFormat = { separator: '-', lengthMax: 100 };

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
      ...(activities.some(mayReject) ? [event('undone', 'endEvent', 'undone', 0, 'rollback')] : []),
    ];
    return writeBpmn(name, DOCUMENTATION, ...withJoins(nodes, [...flowsForward(activities), ...flowsBack(activities)]));
  },
  warn: (plan) => [
    ...warnUncompensated(plan),
    ...nameOperations(plan.activities, JOBS).warnings,
    'BPMN has no idempotency keys, timeouts or delays: workers must apply the values in the job headers.',
  ],
};

const mayReject = ({ kind }: Activity): boolean => kind !== 'retriable';

function nodesOf(activity: Activity, index: number, jobs: OperationNames): Node[] {
  const { name, action, compensation, retry } = activity;
  const column = index + 1;
  const type = jobs.of(activity, action);
  const nodes = [job(`step_${column}`, name, type, retry.maxAttempts, activity, { column, row: 'steps' })];
  if (mayReject(activity)) {
    const attributes = { name: `${name} done?`, default: `from_decision_${column}` };
    nodes.push({ id: `decision_${column}`, tag: 'exclusiveGateway', attributes, column, row: 'steps', isOffset: true });
  }
  if (compensation === undefined) return nodes;
  const undo = `undo ${name}`;
  const definition = `compensate_${column}`;
  const undone = { ...activity, idempotencyKey: undoKey(activity) };
  const position = { column, row: 'compensations' } as const;
  const handler = job(`undo_${column}`, undo, jobs.of(activity, compensation), undefined, undone, position);
  return [
    ...nodes,
    {
      ...event(`undoable_${column}`, 'boundaryEvent', undo, column, 'boundaries'),
      attributes: { name: undo, attachedToRef: `step_${column}`, cancelActivity: true },
      definition: xml('bpmn:compensateEventDefinition', { id: `${definition}_caught` }),
    },
    { ...handler, attributes: { ...handler.attributes, isForCompensation: true } },
    {
      ...event(`back_${column}`, 'intermediateThrowEvent', undo, column, 'rollback'),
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
  position: Pick<Node, 'column' | 'row'>,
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
  return { id, tag: 'serviceTask', attributes: { name }, extension, ...position };
}

function flowsForward(activities: readonly Activity[]): Flow[] {
  const last = activities.length;
  return [
    { id: 'from_start', source: 'start', target: last === 0 ? 'done' : 'step_1' },
    ...activities.flatMap((activity, index): Flow[] => {
      const column = index + 1;
      const target = column === last ? 'done' : `step_${column + 1}`;
      if (!mayReject(activity)) return [{ id: `from_step_${column}`, source: `step_${column}`, target }];
      return [
        { id: `from_step_${column}`, source: `step_${column}`, target: `decision_${column}` },
        { id: `from_decision_${column}`, source: `decision_${column}`, target, name: 'yes' },
      ];
    }),
  ];
}

function flowsBack(activities: readonly Activity[]): Flow[] {
  /** The start of the rollback path: the last compensatable activity up to this column. */
  const rollbackTarget = (column: number): string => {
    const index = activities.findLastIndex(({ compensation }, at) => at < column && compensation !== undefined);
    return index < 0 ? 'undone' : `back_${index + 1}`;
  };
  return activities.flatMap((activity, index): Flow[] => {
    const column = index + 1;
    const rejection = {
      id: `refused_${column}`,
      source: `decision_${column}`,
      target: rollbackTarget(column),
      name: 'no',
    };
    const caught = `undoable_${column}`;
    const handler = `undo_${column}`;
    return [
      ...(mayReject(activity) ? [{ ...rejection, condition: '=done = false' }] : []),
      ...(activity.compensation === undefined
        ? []
        : [
            { id: `from_back_${column}`, source: `back_${column}`, target: rollbackTarget(column - 1) },
            { id: `undone_by_${column}`, source: caught, target: handler, isAssociation: true },
          ]),
    ];
  });
}

/** Inserts a join gateway before every node with several incoming flows. */
function withJoins(nodes: readonly Node[], flows: readonly Flow[]): [Node[], Flow[]] {
  const joinTargets = nodes.filter(({ id }) => flows.filter(({ target }) => target === id).length > 1);
  const joins = joinTargets.map(({ id, column, row }): Node => {
    return { id: `join_${id}`, tag: 'exclusiveGateway', attributes: {}, column, row, isOffset: true };
  });
  const redirected = flows.map((flow) => {
    return joinTargets.some(({ id }) => id === flow.target) ? { ...flow, target: `join_${flow.target}` } : flow;
  });
  const added = joinTargets.map(({ id }): Flow => ({ id: `from_join_${id}`, source: `join_${id}`, target: id }));
  return [
    [...nodes, ...joins],
    [...redirected, ...added],
  ];
}
