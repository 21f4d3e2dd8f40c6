/**
 * The correctness argument of a design, in two forms: a short summary with its source and the model-checking results,
 * and a full step-by-step proof.
 */
import { reference } from '../../../src/catalog/knowledge/bibliography.ts';
import type { ProofArgument, ProtocolCard } from '../../../src/catalog/knowledge/entries.ts';
import { describeExplorations } from './describe-results.ts';
import type { Exploration } from './exploration.ts';
import type { Layer } from './plan.ts';
import type { ReplicaGroup } from './replica-group.ts';

/** The short version; `formalProof` has every step. */
export function proofText(group: ReplicaGroup, layer: Layer | undefined, explorations: readonly Exploration[]): string {
  const proof = proofOf(group);
  const argument = proof === CONVERGENCE ? CONVERGENCE_SUMMARY : group.candidate.argument;
  return [
    ...(layer?.proof?.slice(0, 1) ?? []),
    `${argument ?? `${proof.theorem} ${proof.lemma}`} ${sourceOf(proof.sources.slice(0, 1))}`,
    ...(group.isSticky ? [CAUSALITY] : []),
    describeExplorations(explorations),
  ].join('\n');
}

export function formalProof(group: ReplicaGroup, layer: Layer | undefined): string[] {
  const proof = proofOf(group);
  return [
    `Theorem. ${proof.theorem}`,
    `Lemma. ${proof.lemma}`,
    ...proof.argument.map((step, index) => `(${index + 1}) ${step}`),
    `Provided that: ${proof.restriction}`,
    sourceOf(proof.sources),
    ...(layer?.proof ?? []),
  ];
}

/** Non-intersecting quorums guarantee nothing about reads, but the replicas still converge. */
function proofOf({ card, readQuorum, writeQuorum, replicas }: ReplicaGroup): ProofArgument {
  return card.id === 'dynamo-quorums' && readQuorum + writeQuorum <= replicas ? CONVERGENCE : card.proof;
}

const CAUSALITY =
  'Causal consistency (argued, not model-checked): a state contains every update that its replica has seen, so merging whole states never delivers an update without its causes.';

const CONVERGENCE_SUMMARY =
  'Replicas that received the same versions hold the same data. The merge ⊔ is commutative, associative and idempotent, and ' +
  'anti-entropy brings every version to every replica. Until then a read may return a stale value, because R + W ≤ N.';

const CONVERGENCE: ProofArgument = {
  theorem:
    'Replicas that received the same versions of a key hold the same siblings, regardless of order and duplicates.',
  lemma:
    'Let ⊔ be the union of two sets of versions minus any version that another dominates (vector clocks). ⊔ is commutative, associative and idempotent.',
  argument: [
    'A replica holds the ⊔ of all versions it received; by the lemma order and duplicates do not matter.',
    'Anti-entropy eventually brings every version to every replica that is reachable infinitely often, so all replicas converge to the same set.',
    'A read from R replicas may miss a write stored on W other replicas, because R + W ≤ N, so clients may see stale values until convergence.',
  ],
  restriction:
    'Versions carry vector clocks; with last-writer-wins replicas converge too, but concurrent writes are lost.',
  sources: [
    { reference: 'decandia2007', section: '§4.4 data versioning, §4.7 anti-entropy' },
    { reference: 'shapiro2011', section: 'states that merge in a semilattice converge' },
  ],
};

/** The proof for a layered protocol: its theorem and first step, then the remaining steps. */
export function layerProof({ proof, name }: ProtocolCard): string[] {
  const [first = '', ...others] = proof.argument;
  return [
    `${name}: ${proof.theorem} ${first}`,
    ...others,
    `Provided that: ${proof.restriction}`,
    sourceOf(proof.sources),
  ];
}

function sourceOf(sources: ProofArgument['sources']): string {
  const citations = sources.map(({ reference: id, section }) => {
    const { authors, year } = reference(id);
    return `${authors} ${year}, ${section}`;
  });
  return `Source: ${citations.join('; ')}.`;
}
