/** Assembles the answer, the evidence and the references of a result for versions. */

import { reference } from '../../src/catalog/knowledge/bibliography.ts';
import type { ReferenceId } from '../../src/catalog/knowledge/knowledge.generated.ts';
import { absentNodes, vectorClocks } from '../../src/engines/conflicts/clocks/vector-clocks.ts';
import type { LastWrite } from '../../src/engines/conflicts/versions/last-write.ts';
import { type Answer, minor } from '../../src/kernel/answer.ts';
import type { EpochUnit } from '../../src/kernel/epoch-unit.ts';
import { formatNumber, plural } from '../../src/kernel/format.ts';
import { arg, type Text, text } from '../../src/kernel/text.ts';
import type { Evidence } from '../../src/runtime/schemas/common-fields.ts';
import type { ResolvedVersions } from './resolved-versions.ts';
import type { ConflictReport } from './schema.ts';

const LISTED_IDS_MAX = 5;

export const WHOLE_VALUE_NOTE = 'Last write wins replaces the whole value. Timestamps per column are not modeled.';

const RIAK_NOTE = text`The bucket is assumed to keep siblings (allow_mult=true). Otherwise use ${arg('strategy', 'lww')}.`;
const NO_ANCESTOR_NOTE =
  'No common ancestor of the siblings is given, so they are merged as if the value had started empty, or a counter at 0.';

export function versionAnswer(resolved: ResolvedVersions, isRiak: boolean): Answer {
  const { order, chosen, last } = resolved;
  const isAlreadyDescribed = chosen.strategy === 'lww' || order.siblings.length === 1;
  const siblings = namesOf(resolved, order.siblings);
  const outcome =
    order.siblings.length === 1
      ? `No conflict: ${siblings} descends from all other versions.`
      : order.kind === undefined
        ? 'Without clocks, the causal order of the versions is unknown.'
        : order.kind.limitation === undefined
          ? `Conflict: ${siblings} are siblings: they were written concurrently.`
          : `${siblings} may all be siblings.`;
  const lastWrite = describeLastWrite(resolved);
  const decidesResult = chosen.strategy === 'lww' || (last !== undefined && isTied(last));
  return {
    outcome,
    facts: [
      ...(decidesResult ? [] : lastWrite),
      isAlreadyDescribed ? undefined : `Merged by ${chosen.strategy}: ${chosen.note}.`,
    ],
    conditions: [
      order.siblings.length === 1 ? undefined : order.kind?.limitation,
      ...(decidesResult ? lastWrite : []),
      lacksCommonAncestor(resolved) ? NO_ANCESTOR_NOTE : undefined,
      isRiak ? RIAK_NOTE : undefined,
    ],
    details: versionAssumptions(resolved),
    nextSteps: versionSteps(resolved).map(minor),
  };
}

function isTied({ ties, lost }: LastWrite): boolean {
  return ties.length > 0 && lost.length > 0;
}

function describeLastWrite(resolved: ResolvedVersions): string[] {
  const { last, chosen } = resolved;
  if (last === undefined) return [];
  if (isTied(last)) {
    const tied = namesOf(
      resolved,
      [last.winner, ...last.ties].toSorted((a, b) => a - b),
    );
    return [
      `${tied} have the same timestamp, so last write wins depends on the store.`,
      `The fields assume that ${namesOf(resolved, [last.winner])} wins.`,
    ];
  }
  const keeps = chosen.strategy === 'lww' ? 'keeps' : 'would keep';
  const loses = chosen.strategy === 'lww' ? 'loses' : 'lose';
  const lost = last.lost.length === 0 ? 'nothing' : namesOf(resolved, last.lost);
  const perField =
    chosen.strategy === 'lww' && resolved.family === 'map' && last.lost.length > 0 ? [WHOLE_VALUE_NOTE] : [];
  return [
    `Last write wins ${keeps} ${namesOf(resolved, [last.winner])} and ${loses} ${lost}${skewCaveat(resolved, last)}.`,
    ...perField,
  ];
}

function skewCaveat(resolved: ResolvedVersions, { winner, lost, candidates = [], skewMs }: LastWrite): string {
  const descendants = lost.filter((index) => resolved.order.relate(winner, index) === 'before');
  if (descendants.length > 0)
    return `, though the causal order proves that ${namesOf(resolved, descendants)} came later`;
  const later = skewMs === 0 ? [] : candidates.filter((index) => index !== winner);
  return later.length === 0
    ? ''
    : `, though with clocks ${formatNumber(skewMs)} ms apart ${namesOf(resolved, later)} may have been written later`;
}

function namesOf({ versions }: ResolvedVersions, indexes: readonly number[]): string {
  const listed = indexes.slice(0, LISTED_IDS_MAX).map((index) => versions[index]?.id);
  const rest = indexes.length - listed.length;
  return rest === 0 ? listed.join(', ') : `${listed.join(', ')} and ${rest} more`;
}

export function versionEvidence(resolved: ResolvedVersions): Evidence[] {
  const { versions, order, last } = resolved;
  const siblings: Evidence = {
    kind: 'computation',
    claim: `Siblings: ${namesOf(resolved, order.siblings)}.`,
    method:
      order.kind === undefined
        ? 'no clocks, so every version is a sibling'
        : `every pair compared by ${order.kind.title}`,
    result: `${plural((versions.length * (versions.length - 1)) / 2, 'pair')}, ${plural(order.siblings.length, 'maximal version')}`,
  };
  if (last?.candidates === undefined) return [siblings];
  const winner: Evidence = {
    kind: 'computation',
    claim: `The last write was ${last.candidates.length === 1 ? '' : 'one of '}${namesOf(resolved, last.candidates)}.`,
    method: `timestamps of siblings within ${formatNumber(last.skewMs)} ms of the largest`,
    result: `${namesOf(resolved, [last.winner])} has the largest timestamp`,
  };
  return [siblings, winner, ...skewEvidence(resolved)];
}

function skewEvidence(resolved: ResolvedVersions): Evidence[] {
  const proven = resolved.last?.provenSkew;
  if (proven === undefined) return [];
  const earlier = namesOf(resolved, [proven.earlier]);
  const later = namesOf(resolved, [proven.later]);
  return [
    {
      kind: 'computation',
      claim: `The clocks of the machines differ by at least ${formatNumber(proven.ms)} ms.`,
      method: 'a version has a smaller timestamp than its ancestor',
      result: `${later} descends from ${earlier}, but its timestamp is ${formatNumber(proven.ms)} ms earlier`,
    },
  ];
}

function versionAssumptions(resolved: ResolvedVersions): Text[] {
  const { versions, order, last, timestampUnit } = resolved;
  const absent = order.kind === vectorClocks ? absentNodes(versions) : [];
  return [
    order.kind !== undefined && `The clocks were read as ${order.kind.title}.`,
    order.kind?.limitation !== undefined && order.kind.limitation,
    timestampUnit !== 'milliseconds' &&
      `The timestamps are ${timestampUnit} since 1970, inferred from their magnitude.${roundingOf(timestampUnit)}`,
    absent.length > 0 &&
      `The clocks also include ${absent.slice(0, LISTED_IDS_MAX).join(', ')}, whose versions were superseded or are missing.`,

    last?.candidates !== undefined && skewAssumption(last),
    last !== undefined &&
      last.ties.length > 0 &&
      text`If timestamps are equal, the larger node wins, then the larger id. ${arg('strategy', 'cassandra')} first compares the values, as int, double, boolean or text without a TTL.`,
  ].filter((sentence) => sentence !== false);
}

/** A double cannot represent nanoseconds since 1970 exactly. */
function roundingOf(unit: EpochUnit): string {
  return unit === 'nanoseconds' ? ' Differences of less than a microsecond may be lost.' : '';
}

/** Without a common ancestor, the siblings' shared changes are counted once per sibling. */
function lacksCommonAncestor({ versions, order: { siblings, relate }, chosen }: ResolvedVersions): boolean {
  if (chosen.strategy !== 'crdt' || siblings.length < 2) return false;
  return !versions.some((_, index) => siblings.every((sibling) => relate(index, sibling) === 'before'));
}

function skewAssumption({ skewMs, provenSkew }: LastWrite): Text {
  if (skewMs === 0)
    return text`Wall clocks agree exactly. Set ${arg('clock_skew_ms')} to find out whether the winner is certain.`;
  const proof = provenSkew?.ms === skewMs ? ', which the versions prove' : '';
  return `No two wall clocks differ by more than ${formatNumber(skewMs)} ms${proof}.`;
}

export function versionReferences({ order, last }: ResolvedVersions): ConflictReport['references'] {
  const ids: readonly ReferenceId[] = [
    ...(order.kind === undefined ? [] : [order.kind.paper]),
    ...(last === undefined ? [] : (['lamport1978'] as const)),
  ];
  return [...new Set(ids)].map(reference);
}

function versionSteps({ order, last, versions }: ResolvedVersions): string[] {
  if (order.siblings.length === 1) return [];
  return [
    order.kind === undefined &&
      'Send the clocks that the store keeps with the versions: they distinguish a superseded version from a lost update.',
    versions.length > 1 &&
      last !== undefined &&
      last.lost.length > 0 &&
      'Keep siblings or use a CRDT if losing these updates matters.',
  ].filter((sentence) => sentence !== false);
}
