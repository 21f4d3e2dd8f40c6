/**
 * The sentences of an answer about versions.
 */

import { reference } from '../../src/catalog/knowledge/bibliography.ts';
import type { ReferenceId } from '../../src/catalog/knowledge/knowledge.generated.ts';
import { absentNodes, vectorClocks } from '../../src/engines/conflicts/clocks/vector-clocks.ts';
import type { LastWrite } from '../../src/engines/conflicts/versions/last-write.ts';
import type { EpochUnit } from '../../src/kernel/epoch-unit.ts';
import { formatNumber, plural } from '../../src/kernel/format.ts';
import type { Evidence } from '../../src/runtime/schemas/answer.ts';
import type { ResolvedVersions } from './resolved-versions.ts';
import type { ConflictReport } from './schema.ts';

const IDS_SHOWN_MAX = 5;

export function versionSummary(resolved: ResolvedVersions): string {
  const { order, chosen } = resolved;
  const isTold = chosen.strategy === 'lww' || order.siblings.length === 1;
  const siblings = namesOf(resolved, order.siblings);
  const standing =
    order.siblings.length === 1
      ? `No conflict: the writer of ${siblings} had seen all others.`
      : order.kind === undefined
        ? 'Without clocks nothing tells which version replaced which.'
        : order.kind.blindSpot === undefined
          ? `Conflict: ${siblings} are siblings: none of their writers had seen another of them.`
          : `${siblings} may all be siblings. ${order.kind.blindSpot}`;
  return `${standing}${lastWriteSentence(resolved)}${isTold ? '' : ` Merged by ${chosen.strategy}: ${chosen.note}.`}`;
}

function lastWriteSentence(resolved: ResolvedVersions): string {
  const { last, chosen } = resolved;
  if (last === undefined) return '';
  const [keeps, loses] = chosen.strategy === 'lww' ? ['keeps', 'loses'] : ['would keep', 'lose'];
  const lost = last.lost.length === 0 ? 'nothing' : namesOf(resolved, last.lost);
  const later = last.skewMs === 0 ? [] : (last.candidates ?? []).filter((index) => index !== last.winner);
  const doubt =
    later.length === 0
      ? ''
      : `, though with clocks ${formatNumber(last.skewMs)} ms apart ${namesOf(resolved, later)} may have been written later`;
  return ` Last write wins ${keeps} ${namesOf(resolved, [last.winner])} and ${loses} ${lost}${doubt}.`;
}

function namesOf({ versions }: ResolvedVersions, indexes: readonly number[]): string {
  const shown = indexes.slice(0, IDS_SHOWN_MAX).map((index) => versions[index]?.id);
  const rest = indexes.length - shown.length;
  return rest === 0 ? shown.join(', ') : `${shown.join(', ')} and ${rest} more`;
}

export function versionEvidence(resolved: ResolvedVersions): Evidence[] {
  const { versions, order, last } = resolved;
  const siblings: Evidence = {
    kind: 'computation',
    claim: `Siblings: ${namesOf(resolved, order.siblings)}.`,
    method:
      order.kind === undefined ? 'no clocks, so every version counts' : `every pair compared by ${order.kind.title}`,
    result: `${plural((versions.length * (versions.length - 1)) / 2, 'pair')}, ${plural(order.siblings.length, 'maximal version')}`,
  };
  if (last?.candidates === undefined) return [siblings];
  const winner: Evidence = {
    kind: 'computation',
    claim: `The last write was ${last.candidates.length === 1 ? '' : 'one of '}${namesOf(resolved, last.candidates)}.`,
    method: `timestamps of siblings within ${formatNumber(last.skewMs)} ms of the largest`,
    result: `${namesOf(resolved, [last.winner])} has the largest`,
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
      method: 'a version that its writer had seen has the larger timestamp',
      result: `${later} replaced ${earlier}, and is stamped ${formatNumber(proven.ms)} ms earlier`,
    },
  ];
}

export function versionAssumptions(resolved: ResolvedVersions): string[] {
  const { versions, order, last, timestampUnit } = resolved;
  const absent = order.kind === vectorClocks ? absentNodes(versions) : [];
  return [
    order.kind !== undefined && `The clocks were read as ${order.kind.title}.`,
    order.kind?.blindSpot !== undefined && order.kind.blindSpot,
    timestampUnit !== 'milliseconds' &&
      `The timestamps are ${timestampUnit} since 1970, by their size.${roundingOf(timestampUnit)}`,
    absent.length > 0 &&
      `The clocks also count ${absent.slice(0, IDS_SHOWN_MAX).join(', ')}, of which no version is here: it was replaced, or is missing.`,
    beginsEmpty(resolved) &&
      'No version is given that all siblings had seen, so they are merged as if the value had started empty, or a counter at 0.',
    last?.candidates !== undefined && skewAssumption(last),
    last !== undefined &&
      last.ties.length > 0 &&
      'Where timestamps are equal, the larger node wins, then the larger id. Stores differ: in Cassandra a deletion wins, then the larger value.',
  ].filter((sentence) => sentence !== false);
}

/** A double cannot hold each nanosecond since 1970. */
function roundingOf(unit: EpochUnit): string {
  return unit === 'nanoseconds' ? ' Differences of less than a microsecond may be lost.' : '';
}

/** What siblings have in common counts once only if it is known. */
function beginsEmpty({ versions, order: { siblings, relate }, chosen }: ResolvedVersions): boolean {
  if (chosen.strategy !== 'crdt' || siblings.length < 2) return false;
  return !versions.some((_, index) => siblings.every((sibling) => relate(index, sibling) === 'before'));
}

function skewAssumption({ skewMs, provenSkew }: LastWrite): string {
  if (skewMs === 0)
    return 'Wall clocks agree exactly; with clock_skew_ms the answer says whether the winner is certain.';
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

export function versionSteps({ order, last, versions }: ResolvedVersions): string[] {
  if (order.siblings.length === 1) return [];
  return [
    order.kind === undefined &&
      'Send the clocks that the store keeps with the versions: they tell a replaced version from a lost one.',
    versions.length > 1 &&
      last !== undefined &&
      last.lost.length > 0 &&
      'Keep siblings (in Riak allow_mult=true) or use a replicated data type where losing these updates matters.',
  ].filter((sentence) => sentence !== false);
}
