import type { BriefAnswer } from '../../src/kernel/brief-answer.ts';
import { defined } from '../../src/kernel/defined.ts';
import { defineTool } from '../../src/runtime/registry/define-tool.ts';
import { DRAWN_PAGE } from '../../src/runtime/registry/person-page.ts';
import { answerLogs } from './handler.ts';
import { ignoredArguments } from './input-notes.ts';
import { type LogReport, logReportSchema, logRequestSchema } from './schema.ts';

export const interpretLogs = defineTool({
  name: 'interpret_logs',
  title: 'Find the cause in logs',
  description:
    'Reads the logs of a cluster (etcd, Kafka, Redis, PostgreSQL and others), aligns their clocks, and ranks causes, with ' +
    'the telling lines and what to do.',
  useWhen: 'a cluster misbehaved',
  notFor: 'what clients were answered (check_history)',
  input: logRequestSchema,
  output: logReportSchema,
  showsPage: true,
  drawn: DRAWN_PAGE,
  examples: [
    {
      title: 'A follower of etcd that lost its leader',
      input: {
        logs: [
          {
            node: 'n1',
            text:
              '2026-11-22 10:20:56.071254 E | rafthttp: failed to read e7bb104b6fcd405f on stream MsgApp v2 (unexpected EOF)\n' +
              'raft2026/11/22 10:20:57 INFO: raft.node: 5e08192144a40347 lost leader e7bb104b6fcd405f at term 3\n' +
              'raft2026/11/22 10:20:57 INFO: raft.node: 5e08192144a40347 elected leader d5704909f6826ae6 at term 3\n' +
              '2026-11-22 10:20:57.255054 W | rafthttp: health check for peer e7bb104b6fcd405f could not connect: dial tcp 10.0.0.2:2380: connect: connection refused',
          },
        ],
      },
    },
    {
      title: 'Lines in a form of one’s own',
      input: {
        logs: [
          {
            text:
              '[INFO] raft_election: Node 3 became leader for term 42\n' +
              '[WARN] replication_lag: Follower 2 is 1500ms behind\n' +
              '[ERROR] split_brain: Detected two leaders in term 42',
          },
        ],
      },
    },
    { title: 'No log at all', input: {}, fails: 'input/missing' },
  ],
  run: (request, context) => answerLogs(request, context),
  ignored: ignoredArguments,
  brief: ({ findings, key_lines: lines, timeline, leaders, events, coverage, ...answer }, { include, question }) => {
    const isShort = coverage.lines < SHORT_LINES;
    const changes = isShort ? [] : ofContested(leaders);
    const ledBy = changes.length < LEADERS_MIN ? [] : changes.slice(-LEADERS_MAX);
    const story = ledBy.length === 0 ? timeline : withoutReigns(timeline, ledBy);
    const told = ledBy.length === 0 ? story : story.slice(0, BESIDE_LEADERS_MAX);
    const omits = omittedFrom(told, ledBy.length, timeline, answer.timeline_omits);
    return {
      findings: findings
        .slice(0, isShort ? 2 : FINDINGS_MAX)
        .map((finding, place) => briefFinding(finding, place, isShort)),
      key_lines: isShort ? meanings(lines) : mostTelling(lines, LINES_MAX).map(briefLine),
      timeline: isShort ? undefined : told,
      timeline_omits: isShort || omits.elections + omits.other_events === 0 ? undefined : omits,
      leaders: ledBy.length === 0 ? undefined : ledBy.map(briefLeader),
      events: include.includes('events') ? events : question === undefined ? undefined : events.slice(0, EVENTS_MAX),
      coverage: { lines: coverage.lines, recognized: coverage.recognized },
      unrecognized: include.includes('unrecognized') ? answer.unrecognized : undefined,
      clock_skew: answer.clock_skew.length > 0 && !isShort ? answer.clock_skew : undefined,
      timeline_svg: answer.timeline_svg,
      page_html: answer.page_html,
      // The summary says what would decide.
      next_steps: undefined,
      assumptions: undefined,
    };
  },
});

type Finding = LogReport['findings'][number];
type KeyLine = LogReport['key_lines'][number];
type Leader = LogReport['leaders'][number];

/** Who sends fewer lines has them at hand: they are named by number, and not quoted. */
const SHORT_LINES = 100;
const FINDINGS_MAX = 3;
const LINES_MAX = 4;
const MEANINGS_MAX = 3;
/** The summary tells of fewer. */
const LEADERS_MIN = 3;
const LEADERS_MAX = 5;
/** Other events, where the leaders are listed. */
const BESIDE_LEADERS_MAX = 6;
/** Events that answer a question. */
const EVENTS_MAX = 10;

/** The cause with what to do now, and of what else may have happened only what it is. */
function briefFinding(finding: Finding, place: number, isShort: boolean): BriefAnswer<Finding> {
  const { mode, confidence, certainty, root_cause: cause, nodes, evidence, recovery } = finding;
  if (place > 0) return isShort ? { mode, certainty } : { mode, certainty, root_cause: cause, nodes };
  const places = evidence.slice(0, 2).map(({ source, line }) => ({ source, line }));
  const shown = { mode, confidence, certainty, root_cause: cause, nodes, evidence: places };
  return recovery.length > 0 ? { ...shown, recovery } : shown;
}

/** Of systems and groups that changed their leader; of others the summary tells. */
function ofContested(leaders: readonly Leader[]): readonly Leader[] {
  return leaders.filter(({ of, leader }) => leaders.some((other) => other.of === of && other.leader !== leader));
}

/** A reign ends when the next begins, or nearly. */
function briefLeader(leader: Leader): BriefAnswer<Leader> {
  return { ...leader, until: undefined };
}

type Omits = NonNullable<LogReport['timeline_omits']>;

const REIGN = / led(?:,|$)/;

/** Counts what neither the shortened timeline nor the list of leaders tells. */
function omittedFrom(
  told: readonly string[],
  listed: number,
  timeline: readonly string[],
  { elections, other_events: others }: Omits = { elections: 0, other_events: 0 },
): Omits {
  const reignsIn = (lines: readonly string[]): number => lines.filter((line) => REIGN.test(line)).length;
  const reigns = reignsIn(timeline) + elections - reignsIn(told) - listed;
  const all = timeline.length + elections + others - told.length - listed;
  return { elections: reigns, other_events: all - reigns };
}

/** What the list of leaders says already. */
function withoutReigns(timeline: readonly string[], leaders: readonly Leader[]): readonly string[] {
  const told = leaders.map(({ leader, term }) => ` ${leader} led${term === undefined ? '' : `, term ${term}`}`);
  return timeline.filter((line) => !told.some((reign) => line.includes(reign)));
}

/** In the order that they had. */
function mostTelling(lines: readonly KeyLine[], most: number): readonly KeyLine[] {
  const rank = (line: KeyLine): number => line.weight + (line.unexplained === true ? UNEXPLAINED_FIRST : 0);
  const chosen = new Set([...lines].sort((a, b) => rank(b) - rank(a)).slice(0, most));
  return lines.filter((line) => chosen.has(line));
}

const UNEXPLAINED_FIRST = 3;

function briefLine({ source, line, excerpt, count, unexplained }: KeyLine): BriefAnswer<KeyLine> {
  return { source, line, excerpt, ...defined({ count: count > 1 ? count : undefined, unexplained }) };
}

function meanings(lines: readonly KeyLine[]): readonly BriefAnswer<KeyLine>[] {
  const telling = lines.filter(({ means, unexplained }) => means !== undefined || unexplained === true);
  return mostTelling(telling, MEANINGS_MAX).map(({ line, means, unexplained }) => ({
    line,
    ...defined({ means, unexplained }),
  }));
}
