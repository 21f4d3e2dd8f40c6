/**
 * An outage that begins at the bottom and is loudest at the top: a disk stalls under one etcd member, Patroni on the
 * database servers cannot reach its store, and the applications fill their log with errors, which
 * it also has when nothing is wrong. The clock of another etcd member is off, the log of a third is missing, and the
 * others begin and end at different times.
 */
import type { Prng } from '../../../kernel/prng.ts';
import { addRoutine, drawMember, elect, type Line, type Member, render, stallDisk, stamp } from './cluster-incident.ts';
import { type Family, type Instance, pick, upTo } from './family.ts';

export const layeredIncident: Family = {
  name: 'layered-incident',
  unit: 'lines',
  sizeMin: 500,
  sizeMax: 2_000_000,
  write,
};

const MEMBERS = 5;
const DATABASES = 3;
const SPACING_MS = 700;

function write(size: number, random: Prng): Instance {
  const off = random.nextInt(MEMBERS);
  const aheadS = (20 + random.nextInt(300)) * (random.nextInt(2) === 0 ? 1 : -1);
  const members = upTo(MEMBERS).map((index) => drawMember(index, index === off ? aheadS * 1000 : 0, random));
  const slow = pick(
    members.filter((_, index) => index !== off),
    random,
  );
  const missing = pick(
    members.filter((member, index) => index !== off && member !== slow),
    random,
  );
  const durationMs = Math.ceil(size / 12) * SPACING_MS;
  const databases = upTo(DATABASES).map((index) => ({ name: `pg-${index + 1}`, lines: [] as Line[] }));
  const shop = { name: 'shop', lines: [] as Line[] };
  runOutages({ members, slow, databases, shop, durationMs }, random);
  for (const member of members) addRoutine(member, durationMs, SPACING_MS, random);
  for (const [index, { lines }] of databases.entries()) addWatching(lines, index, durationMs);
  const logs = [...members.filter((member) => member !== missing), ...databases, shop];
  addDeclined(shop.lines, durationMs, random);
  const files = Object.fromEntries(
    logs.map(({ name, lines }) => [`${name}.log`, render(cut(lines, durationMs, random))]),
  );
  const paths = Object.keys(files);
  return {
    question:
      `The applications of a shop lose their database for seconds at a time. ${paths.join(', ')} are logs, each named after its node: of the applications, of Patroni on the ` +
      `database servers, and of the ${MEMBERS} etcd members that Patroni uses; the log of ${missing.name} is lost. Give cause, the node where the trouble begins; clock_off, the ` +
      'node whose clock is off; and ahead_ms, by how many milliseconds it is ahead of the others (negative: behind), to within two seconds.',
    answer: { cause: slow.name, clock_off: members[off]?.name ?? '', ahead_ms: aheadS * 1000 },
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

interface Scene {
  readonly members: readonly Member[];
  readonly slow: Member;
  readonly databases: readonly { readonly lines: Line[] }[];
  readonly shop: { readonly lines: Line[] };
  readonly durationMs: number;
}

function runOutages({ members, slow, databases, shop, durationMs }: Scene, random: Prng): void {
  let leader = slow;
  let term = 2 + random.nextInt(40);
  const outages = 2 + random.nextInt(3);
  for (const index of upTo(outages)) {
    const ms = Math.floor(((index + 0.5) / outages) * durationMs);
    const next = pick(
      members.filter((member) => member !== slow),
      random,
    );
    stallDisk(slow, members, ms, random);
    elect(members, leader, next, term + 1, ms + 1500);
    for (const [server, { lines }] of databases.entries()) loseStore(lines, server === 0, ms + 1600 + 40 * server);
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

function loseStore(lines: Line[], isPrimary: boolean, ms: number): void {
  const say = (at: number, text: string): unknown => lines.push({ ms: at, text: `${patroniStamp(at)} ${text}` });
  say(ms, 'ERROR: Error communicating with DCS');
  if (isPrimary) say(ms + 300, 'INFO: demoting self because DCS is not accessible and I was a leader');
  say(ms + 900, 'INFO: DCS is not accessible');
}

function addWatching(lines: Line[], index: number, durationMs: number): void {
  const text = index === 0 ? 'the leader with the lock' : 'a secondary, and following a leader (pg-1)';
  for (let ms = 100 * index; ms < durationMs; ms += 10_000) {
    lines.push({ ms, text: `${patroniStamp(ms)} INFO: no action. I am (pg-${index + 1}), ${text}` });
  }
}

/** Errors of the applications that have nothing to do with the outages. */
function addDeclined(lines: Line[], durationMs: number, random: Prng): void {
  for (let ms = 0; ms < durationMs; ms += 1 + random.nextInt(8 * SPACING_MS)) {
    lines.push({
      ms,
      text: `${stamp(ms).slice(0, 23)} ERROR checkout: order ${random.nextInt(10_000)} failed: card declined`,
    });
  }
}

/** Up to a tenth is missing at the beginning and at the end, as after a rotation of log files. */
function cut(lines: readonly Line[], durationMs: number, random: Prng): Line[] {
  const from = random.nextFloat() * 0.1 * durationMs;
  const until = durationMs - random.nextFloat() * 0.1 * durationMs;
  return lines.filter(({ ms }) => ms >= from && ms <= until);
}

function patroniStamp(ms: number): string {
  return stamp(ms).slice(0, 23).replace('.', ',');
}
