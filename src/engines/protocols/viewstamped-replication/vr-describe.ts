/** Human-readable descriptions and wire sizes for Viewstamped Replication. */
import { byKind } from '../kit/messages.ts';
import type { Descriptions, Request } from '../protocol.ts';
import { isPrimary, type Log, type VrMessage, type VrState } from './vr-state.ts';

const HEADER_BYTES = 32;
const OPERATION_BYTES = 16;

export const describeVr: Descriptions<VrState, VrMessage> = {
  role: (state) => (state.status === 'normal' ? (isPrimary(state) ? 'primary' : 'backup') : state.status),
  term: ({ view }) => view,
  leads: isPrimary,
  state: describeState,
  message: byKind({
    prepare: ({ after, commit, entries, view }) =>
      `Prepare view ${view}: ${describeLog(entries, after)}; committed ${commit}`,
    prepare_ok: ({ op, view }) => `PrepareOk view ${view}, op-number ${op}`,
    commit: ({ commit, view }) => `Commit view ${view}, committed ${commit}`,
    start_view_change: ({ view }) => `StartViewChange view ${view}`,
    do_view_change: ({ view, report: { normalView, log, commit } }) =>
      `DoViewChange view ${view}: normal in view ${normalView}, ${describeLog(log, 0)}; committed ${commit}`,
    start_view: ({ commit, log, view }) => `StartView view ${view}: ${describeLog(log, 0)}; committed ${commit}`,
    get_state: ({ after, view }) => `GetState view ${view} after op-number ${after}`,
    new_state: ({ after, commit, entries, view }) =>
      `NewState view ${view}: ${describeLog(entries, after)}; committed ${commit}`,
    recovery: ({ nonce }) => `Recovery nonce ${nonce}`,
    recovery_response: ({ nonce, report: { view, log } }) =>
      `RecoveryResponse nonce ${nonce}: view ${view}${log === null ? '' : `, ${describeLog(log, 0)}`}`,
  }),
  messageBytes: (message, payloadBytes) => HEADER_BYTES + operationsIn(message) * (OPERATION_BYTES + payloadBytes),
};

/** Formats an operation, e.g. `write 0=3 of client 1/2`. */
export function describeOperation({ client, number, command }: Request): string {
  const { kind, key, value } = command;
  return `${kind} ${key ?? 0}${value === undefined ? '' : `=${value}`} of client ${client}/${number}`;
}

function describeLog(log: Log, after: number): string {
  if (log.length === 0) return 'no operations';
  return log.map((operation, index) => `${after + index + 1}:${describeOperation(operation)}`).join(', ');
}

function describeState({ status, view, normalView, log, commit, crashes, announced, reports }: VrState): string {
  if (status === 'recovering') return `recovering, crash vector ${crashes.join(' ')}`;
  const last = status === 'normal' ? '' : ` after view ${normalView}`;
  const collected =
    status === 'normal'
      ? ''
      : `, announced by ${formatNodes(announced)}, reported by ${formatNodes(reports.map((report) => report !== null))}`;
  const crashed = crashes.some((count) => count > 0) ? `, crash vector ${crashes.join(' ')}` : '';
  return `view ${view}${last}, log ${describeLog(log, 0)}, committed ${commit}${collected}${crashed}`;
}

function formatNodes(members: readonly boolean[]): string {
  return members.flatMap((isIn, node) => (isIn ? [`n${node + 1}`] : [])).join(' ') || 'none';
}

function operationsIn(message: VrMessage): number {
  if ('entries' in message) return message.entries.length;
  if ('log' in message) return message.log.length;
  return 'report' in message ? (message.report.log?.length ?? 0) : 0;
}
