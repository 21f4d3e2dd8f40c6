import type { BriefAnswer } from '../../src/kernel/brief-answer.ts';
import { defineTool } from '../../src/runtime/registry/define-tool.ts';
import { DRAWN_PAGE } from '../../src/runtime/registry/person-page.ts';
import { answerHistory } from './handler.ts';
import { type HistoryReport, historyReportSchema, historyRequestSchema, type ReportedOperation } from './schema.ts';

export const checkHistory = defineTool({
  name: 'check_history',
  title: 'Check a recorded history',
  description:
    'Checks a recorded history (Jepsen, Porcupine, Elle, JSON lines) for linearizability, serializability or a weaker model, ' +
    'and shows the few operations that violate it.',
  useWhen: 'clients recorded what a real store answered',
  notFor: 'protocol designs (check_model)',
  input: historyRequestSchema,
  output: historyReportSchema,
  showsPage: true,
  drawn: DRAWN_PAGE,
  examples: [
    {
      title: 'A stale read',
      input: {
        history:
          '{"process":0,"f":"write","input":1,"start_ns":0,"end_ns":10}\n' +
          '{"process":0,"f":"write","input":2,"start_ns":20,"end_ns":30}\n' +
          '{"process":1,"f":"read","output":1,"start_ns":40,"end_ns":50}',
      },
    },
    {
      title: 'Write skew between two transactions',
      input: { history: 'r(x,0)w(y,1)|r(y,0)w(x,1)', consistency: 'serializable' },
    },
    {
      title: 'What an unanswered read may return',
      input: {
        history:
          '{:process 0, :type :invoke, :f :write, :value 1}\n{:process 1, :type :invoke, :f :read, :value nil}\n' +
          '{:process 0, :type :info, :f :write, :value 1}',
        include: ['outcomes'],
      },
    },
    {
      title: 'A bracket is missing',
      input: { history: '[{:process 0, :type :invoke, :f :read' },
      fails: 'history/unreadable',
    },
  ],
  run: (request, context) => answerHistory(request, context),
  brief: ({ consistency, model, operations, anomalies, witness, ruled_out: ruledOut, ...answer }) => ({
    consistency,
    model,
    operations: { total: operations.total, open: operations.open },
    // What stronger models forbid is told by the levels.
    anomalies: anomalies
      .filter(({ forbidden }) => forbidden || answer.levels === undefined)
      .map(({ type, count, forbidden }) => ({ type, count, forbidden })),
    witness: witness && briefWitness(witness),
    unknown: answer.unknown,
    levels: answer.levels && briefLevels(answer.levels),
    ...(answer.levels === undefined &&
      ruledOut.length > 0 && { ruled_out: ruledOut, strongest_not_ruled_out: answer.strongest_not_ruled_out }),
    remarks: answer.remarks,
    order: answer.order?.map((each) => ({ ...each, operations: each.operations.map(briefOperation) })),
    outcomes: answer.outcomes,
    timeline_svg: answer.timeline_svg,
    page_html: answer.page_html,
    references: [],
  }),
});

type Levels = NonNullable<HistoryReport['levels']>;

/** Without the variants that count sessions or real time, which few ask for. What keeps every model needs no list. */
function briefLevels({ holds, violated, not_checked: notChecked }: Levels): BriefAnswer<Levels> | undefined {
  const plain = (names: readonly string[]) => names.filter((name) => !name.startsWith('strong-'));
  if (holds.includes('linearizable')) return undefined;
  return { holds: plain(holds), violated: plain(violated), not_checked: plain(notChecked) };
}

type Witness = NonNullable<HistoryReport['witness']>;

/** Of the operations that prove a violation; there are seldom more than four. */
const PROOF_MAX = 8;

/** The summary says why, so what remains is what to look up. A proof that is cut short is no longer a minimal one. */
function briefWitness(witness: Witness): BriefAnswer<Witness> {
  const { key, culprit, minimal_history: proof, minimal_history_length: length } = witness;
  const { is_minimal: isMinimal, clock_slack_ns: slackNs } = witness;
  return {
    key,
    culprit: culprit && briefOperation(culprit),
    minimal_history: proof.slice(0, PROOF_MAX).map(briefOperation),
    minimal_history_length: length ?? (proof.length > PROOF_MAX ? proof.length : undefined),
    is_minimal: proof.length <= PROOF_MAX ? isMinimal : undefined,
    clock_slack_ns: slackNs,
  };
}

function briefOperation({ process, did, line }: ReportedOperation): BriefAnswer<ReportedOperation> {
  return { process, did, line };
}
