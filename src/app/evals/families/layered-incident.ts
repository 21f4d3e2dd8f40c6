/**
 * An outage that starts at the bottom of the stack and is noisiest at the top: a disk stalls under one etcd member,
 * Patroni on the database servers cannot reach etcd, and the application log, which also has unrelated errors, fills
 * with failures. Another etcd member has a skewed clock, a third member's log is missing, and the logs start and end at
 * different times.
 */
import type { Prng } from '../../../kernel/prng.ts';
import {
  addRoutine,
  elect,
  type Line,
  type Member,
  randomMember,
  render,
  stallDisk,
  stamp,
} from './cluster-incident.ts';
import { type Family, type Instance, pick, upTo } from './family.ts';

export const layeredIncident: Family = {
  name: 'layered-incident',
  unit: 'lines',
  sizeMin: 500,
  sizeMax: 2_000_000,
  generate,
};

const MEMBERS = 5;
const DATABASES = 3;
const SPACING_MS = 700;

function generate(size: number, rng: Prng): Instance {
  const skewedIndex = rng.nextInt(MEMBERS);
  const aheadS = (20 + rng.nextInt(300)) * (rng.nextInt(2) === 0 ? 1 : -1);
  const members = upTo(MEMBERS).map((index) => randomMember(index, index === skewedIndex ? aheadS * 1000 : 0, rng));
  const slow = pick(
    members.filter((_, index) => index !== skewedIndex),
    rng,
  );
  const missing = pick(
    members.filter((member, index) => index !== skewedIndex && member !== slow),
    rng,
  );
  const durationMs = Math.ceil(size / 12) * SPACING_MS;
  const databases = upTo(DATABASES).map((index) => ({ name: `pg-${index + 1}`, lines: [] as Line[] }));
  const shop = { name: 'shop', lines: [] as Line[] };
  runOutages({ members, slow, databases, shop, durationMs }, rng);
  for (const member of members) addRoutine(member, durationMs, SPACING_MS, rng);
  for (const [index, { lines }] of databases.entries()) addStatusLines(lines, index, durationMs);
  const logs = [...members.filter((member) => member !== missing), ...databases, shop];
  addDeclined(shop.lines, durationMs, rng);
  const files = Object.fromEntries(
    logs.map(({ name, lines }) => [`${name}.log`, render(truncate(lines, durationMs, rng))]),
  );
  const paths = Object.keys(files);
  return {
    question:
      `The applications of a shop lose their database for seconds at a time. ${paths.join(', ')} are logs, each named after its node: of the applications, of Patroni on the ` +
      `database servers, and of the ${MEMBERS} etcd members that Patroni uses; the log of ${missing.name} is lost. Give cause, the node where the trouble begins; clock_off, the ` +
      'node whose clock is off; and ahead_ms, by how many milliseconds it is ahead of the others (negative: behind), to within two seconds.',
    answer: { cause: slow.name, clock_off: members[skewedIndex]?.name ?? '', ahead_ms: aheadS * 1000 },
    grading: { ahead_ms: { abs: 2000 } },
    files,
    calls: [
      {
        tool: 'interpret_logs',
        input: { paths, nodes: logs.map(({ name }) => name) },
        finds: {
          cause: 'findings[0].nodes[0]',
          clock_off: 'clock_skew[0].node',
          ahead_ms: 'clock_skew[0].offset_ms',
        },
      },
    ],
  };
}

interface Deployment {
  readonly members: readonly Member[];
  readonly slow: Member;
  readonly databases: readonly { readonly lines: Line[] }[];
  readonly shop: { readonly lines: Line[] };
  readonly durationMs: number;
}

function runOutages({ members, slow, databases, shop, durationMs }: Deployment, rng: Prng): void {
  let leader = slow;
  let term = 2 + rng.nextInt(40);
  const outages = 2 + rng.nextInt(3);
  for (const index of upTo(outages)) {
    const ms = Math.floor(((index + 0.5) / outages) * durationMs);
    const next = pick(
      members.filter((member) => member !== slow),
      rng,
    );
    stallDisk(slow, members, ms, rng);
    elect(members, leader, next, term + 1, ms + 1500);
    for (const [server, { lines }] of databases.entries()) logDcsOutage(lines, server === 0, ms + 1600 + 40 * server);
    for (const request of upTo(Math.ceil(durationMs / SPACING_MS / 10))) {
      const at = ms + 2500 + request * 7;
      shop.lines.push({
        ms: at,
        text: `${stamp(at).slice(0, 23)} ERROR checkout: order ${10_000 + request} failed: connection to database refused`,
      });
    }
    leader = next;
    term += 1;
  }
}

function logDcsOutage(lines: Line[], isPrimary: boolean, ms: number): void {
  const log = (at: number, text: string): unknown => lines.push({ ms: at, text: `${patroniStamp(at)} ${text}` });
  log(ms, 'ERROR: Error communicating with DCS');
  if (isPrimary) log(ms + 300, 'INFO: demoting self because DCS is not accessible and I was a leader');
  log(ms + 900, 'INFO: DCS is not accessible');
}

function addStatusLines(lines: Line[], index: number, durationMs: number): void {
  const text = index === 0 ? 'the leader with the lock' : 'a secondary, and following a leader (pg-1)';
  for (let ms = 100 * index; ms < durationMs; ms += 10_000) {
    lines.push({ ms, text: `${patroniStamp(ms)} INFO: no action. I am (pg-${index + 1}), ${text}` });
  }
}

/** Application errors that are unrelated to the outages. */
function addDeclined(lines: Line[], durationMs: number, rng: Prng): void {
  for (let ms = 0; ms < durationMs; ms += 1 + rng.nextInt(8 * SPACING_MS)) {
    lines.push({
      ms,
      text: `${stamp(ms).slice(0, 23)} ERROR checkout: order ${rng.nextInt(10_000)} failed: card declined`,
    });
  }
}

/** Drops up to a tenth of the time range at each end, as log rotation would. */
function truncate(lines: readonly Line[], durationMs: number, rng: Prng): Line[] {
  const from = rng.nextFloat() * 0.1 * durationMs;
  const until = durationMs - rng.nextFloat() * 0.1 * durationMs;
  return lines.filter(({ ms }) => ms >= from && ms <= until);
}

function patroniStamp(ms: number): string {
  return stamp(ms).slice(0, 23).replace('.', ',');
}
