/**
 * Logs of an etcd cluster, with thousands of mostly routine lines per member. One member's disk stalls, which triggers
 * an election whenever that member is the leader. Members, times and terms are sampled first, and the lines are then
 * written in the format of etcd 3.3.
 */
import type { Prng } from '../../../kernel/prng.ts';
import { type Family, type Instance, pick, upTo } from './family.ts';

export const clusterIncident: Family = {
  name: 'cluster-incident',
  unit: 'lines',
  sizeMin: 100,
  sizeMax: 2_000_000,
  generate,
};

const MEMBERS = 3;
const START_MS = Date.UTC(2026, 2, 4, 8, 0, 0);

export interface Line {
  readonly ms: number;
  readonly text: string;
}

export interface Member {
  readonly name: string;
  readonly id: string;
  /** The member's clock offset. */
  readonly aheadMs: number;
  readonly lines: Line[];
}

function generate(size: number, rng: Prng): Instance {
  const members = upTo(MEMBERS).map((index) => randomMember(index, 0, rng));
  const spacingMs = 700;
  const durationMs = Math.ceil(size / MEMBERS) * spacingMs;
  const slow = pick(members, rng);
  const { leader, term, elections } = simulateElections(members, slow, durationMs, rng);
  for (const member of members) addRoutine(member, durationMs, spacingMs, rng);
  const files = Object.fromEntries(members.map(({ name, lines }) => [`${name}.log`, render(lines)]));
  const paths = Object.keys(files);
  return {
    question:
      `The files ${paths.join(', ')} are the logs of a cluster of ${MEMBERS} etcd members, each named as its file. Clients complain about pauses. Give slow_disk, the ` +
      'member whose disk causes them; elections, how often another member became leader, after planned transfers too; last_leader, the member that led in the end; and last_term, in which term.',
    answer: { slow_disk: slow.name, elections, last_leader: leader.name, last_term: term },
    grading: {},
    files,
    calls: [
      {
        tool: 'interpret_logs',
        input: { paths, nodes: members.map(({ name }) => name), response_format: 'concise' },
        finds: {
          slow_disk: 'findings[mode=disk_stall].nodes[0]',
          elections: 'leaders | count',
          last_leader: 'leaders[-1].leader',
          last_term: 'leaders[-1].term',
        },
      },
    ],
  };
}

export function randomMember(index: number, aheadMs: number, rng: Prng): Member {
  const id = upTo(4)
    .map(() => (0x1000 + rng.nextInt(0xefff)).toString(16))
    .join('');
  return { name: `etcd-${index + 1}`, id, aheadMs, lines: [] };
}

function simulateElections(
  members: readonly Member[],
  slow: Member,
  durationMs: number,
  rng: Prng,
): { readonly leader: Member; readonly term: number; readonly elections: number } {
  let leader = slow;
  let term = 2 + rng.nextInt(40);
  const elections = 2 + rng.nextInt(6);
  for (const index of upTo(elections)) {
    const ms = Math.floor(((index + 0.5) / elections) * durationMs);
    const next = pick(
      members.filter((member) => member !== leader),
      rng,
    );
    // Only the slow member loses leadership to a stall. Any other leader transfers it.
    if (leader === slow) stallDisk(slow, members, ms, rng);
    else logRaft(leader, ms, `${leader.id} [term ${term}] starts to transfer leadership to ${next.id}`);
    elect(members, leader, next, term + 1, ms + 1500);
    leader = next;
    term += 1;
  }
  return { leader, term, elections };
}

export function stallDisk(slow: Member, members: readonly Member[], ms: number, rng: Prng): void {
  const seconds = (1.2 + rng.nextFloat() * 3).toFixed(6);
  slow.lines.push({
    ms,
    text: `${stamp(ms + slow.aheadMs)} W | wal: sync duration of ${seconds}s, expected less than 1s`,
  });
  for (const { id } of members.filter((member) => member !== slow)) {
    const text = `${stamp(ms + slow.aheadMs)} W | etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout for ${seconds}s, to ${id})`;
    slow.lines.push({ ms, text });
  }
}

export function elect(members: readonly Member[], before: Member, leader: Member, term: number, ms: number): void {
  logRaft(leader, ms, `${leader.id} is starting a new election at term ${term - 1}`);
  logRaft(leader, ms, `${leader.id} became candidate at term ${term}`);
  logRaft(leader, ms, `${leader.id} became leader at term ${term}`);
  for (const member of members) {
    logRaft(member, ms + 1, `raft.node: ${member.id} changed leader from ${before.id} to ${leader.id} at term ${term}`);
  }
}

function logRaft({ lines, aheadMs }: Member, ms: number, text: string): void {
  const [date = '', time = ''] = stamp(ms + aheadMs).split(' ');
  lines.push({ ms, text: `raft${date.replaceAll('-', '/')} ${time.slice(0, 8)} INFO: ${text}` });
}

const ROUTINE = [
  (n: number) => `I | mvcc: store.index: compact ${n}`,
  (n: number) => `I | mvcc: finished scheduled compaction at ${n} (took ${(n % 90) / 10 + 1}ms)`,
  (n: number) => `I | etcdserver: start to snapshot (applied: ${n}, lastsnap: ${n - 100_000})`,
  (n: number) => `I | etcdserver: saved snapshot at index ${n}`,
  (n: number) => `I | etcdserver: compacted raft log at ${n - 5000}`,
] as const;

export function addRoutine({ lines, aheadMs }: Member, durationMs: number, spacingMs: number, rng: Prng): void {
  let index = 200_000 + rng.nextInt(100_000);
  for (let ms = rng.nextInt(spacingMs); ms < durationMs; ms += 1 + rng.nextInt(2 * spacingMs)) {
    index += rng.nextInt(500);
    lines.push({ ms, text: `${stamp(ms + aheadMs)} ${pick(ROUTINE, rng)(index)}` });
  }
}

export function stamp(ms: number): string {
  return `${new Date(START_MS + ms).toISOString().replace('T', ' ').slice(0, 23)}000`;
}

export function render(lines: readonly Line[]): string {
  return `${[...lines]
    .sort((a, b) => a.ms - b.ms)
    .map(({ text }) => text)
    .join('\n')}\n`;
}
