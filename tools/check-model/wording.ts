/**
 * The sentences around a check.
 */

import { bibliography } from '../../src/catalog/knowledge/bibliography.ts';
import { protocolCards } from '../../src/catalog/knowledge/protocol-cards.ts';
import type { Check, PropertyResult } from '../../src/engines/model-checker/check.ts';
import { plural } from '../../src/kernel/format.ts';
import type { Evidence, Reference } from '../../src/runtime/schemas/answer.ts';

export function checkSummary(check: Check, stoppedBy: string | undefined): string {
  const { subject, measures, finding, isExhaustive, properties, request } = check;
  const explored = `${plural(measures.unique, 'state')} (${measures.generated} generated, depth ${measures.depth})`;
  if (finding !== undefined) {
    const length = finding.actions.length - 1;
    const path = `${finding.isShortest ? 'a shortest path has' : 'a path of'} ${plural(length, 'step')}`;
    return `${subject.title}: ${finding.property} is broken: ${finding.message}; ${path}. Explored ${explored}.`;
  }
  if (!isExhaustive) {
    const reason = stoppedBy === undefined ? '' : `: ${stoppedBy}`;
    return `${subject.title}: no violation in ${explored}, but not everything was explored${reason}; ${measures.frontier} states were left.`;
  }
  const undecided = properties.find(({ status }) => status === 'unknown');
  const lead = undecided === undefined ? '' : `${undecided.name} is undecided: ${undecided.text}. `;
  const faults = request.subject.kind === 'protocol' ? request.subject.cluster.faults : undefined;
  const isFaultFree = faults !== undefined && Object.values(faults).every((count) => count === 0);
  const bounds = isFaultFree ? 'the bounds, which allow no crash or partition' : 'the bounds';
  return `${lead}${subject.title}: explored everything within ${bounds}, ${explored}. ${verdictsInWords(properties)}`;
}

function verdictsInWords(properties: readonly PropertyResult[]): string {
  const named = (status: PropertyResult['status']): string[] =>
    properties.filter((each) => each.status === status).map(({ name }) => name);
  const holding = named('holds');
  const reached = named('reached');
  const vacuous = named('never_reached');
  const open = named('not_judged');
  return [
    ...(holding.length === 0 ? [] : [`Holds within these bounds: ${holding.join(', ')}.`]),
    ...(holding.length === 0 && reached.length > 0 ? [`Reachable: ${reached.join(', ')}.`] : []),
    ...(vacuous.length === 0 ? [] : [`Never reached, so the bounds may be too small: ${vacuous.join(', ')}.`]),
    ...(open.length === 0 ? [] : [`Not judged: ${open.join(', ')}.`]),
  ].join(' ');
}

export function boundsInWords({ request, subject }: Check): readonly string[] {
  const { search, firstSteps = [] } = request;
  const general = [
    ...(firstSteps.length === 0 ? [] : [`only what follows these steps: ${firstSteps.join('; ')}`]),
    ...(search.depthMax < 1_000_000 ? [`paths of at most ${plural(search.depthMax, 'state')}`] : []),
    `at most ${search.statesMax} states`,
  ];
  if (request.subject.kind === 'model') {
    const config = Object.entries(request.subject.config).map(([name, value]) => `${name} = ${value}`);
    return [...config, ...general];
  }
  const { nodes, bounds, faults, operations, network } = request.subject.cluster;
  const hasTerms = subject.definition?.protocol.describe.term !== undefined;
  const asked = operations.reduce((sum, each) => sum + each.length, 0);
  return [
    plural(nodes, 'node'),
    ...(!hasTerms || bounds.termMax === undefined ? [] : [`terms (views, ballots) up to ${bounds.termMax}`]),
    `${plural(operations.length, 'client')}, ${plural(asked, 'operation')}, each sent at most ${plural(bounds.attemptsMax, 'time')}`,
    bounds.messagesPerLinkMax === undefined
      ? 'any number of messages in flight'
      : `at most ${plural(bounds.messagesPerLinkMax, 'message')} in flight from one node to another; any more are lost`,
    `network ${network.replaceAll('_', ' ')}`,
    bounds.timeoutsMax === undefined ? 'any number of timeouts' : `at most ${plural(bounds.timeoutsMax, 'timeout')}`,
    ...(bounds.lateStepsMax === undefined
      ? []
      : [
          `at most ${plural(bounds.lateStepsMax, 'step')} whose messages are late or lost; those of other steps arrive immediately, in order`,
        ]),
    `faults: crashes ${faults.crashes}, crashes with the disk lost ${faults.diskLosses}, lost messages ${faults.losses}, partitions ${faults.partitions}`,
    ...general,
  ];
}

export function reductionsInWords({ request, subject }: Check): readonly string[] {
  const { search } = request;
  const isSymmetric = search.usesSymmetry && subject.system.canonicalise !== undefined;
  return [
    ...(isSymmetric
      ? ['Of states that differ only by symmetry, one is explored; the reported path can really happen.']
      : []),
    ...(search.usesSleepSets
      ? ['Sleep sets: not every order of independent steps is explored, but every state is still reached and judged.']
      : []),
    ...subject.abstractions,
  ];
}

export function checkEvidence(check: Check): readonly Evidence[] {
  const { measures, subject, isExhaustive } = check;
  const method = `${isExhaustive ? 'exploration of everything within the bounds' : 'partial exploration'}: ${measures.unique} distinct states, ${measures.generated} generated, depth ${measures.depth}, ${measures.expectedCollisions.toExponential(1)} expected collisions`;
  return check.properties.flatMap(({ name, status, text }): Evidence[] => {
    if (status === 'not_judged') return [];
    const claim = status === 'violated' ? `not so: ${name}` : status === 'unknown' ? `undecided: ${name}` : name;
    return [
      { kind: 'exploration', claim: `${subject.title}: ${claim}`, method, result: text ?? status.replace('_', ' ') },
    ];
  });
}

export function checkAssumptions({ subject, request }: Check): readonly string[] {
  return [
    ...subject.abstractions,
    request.subject.kind === 'protocol'
      ? `${subject.title} is run by the simulator’s code, as its paper describes it, not as any product implements it.`
      : 'The model is what its description says, not a product.',
    'Nothing is claimed beyond the bounds.',
  ];
}

export function checkReferences({ subject }: Check): readonly Reference[] {
  const card = protocolCards().find(({ id }) => id === subject.definition?.card);
  const ids = new Set<string>([
    ...(card?.references ?? []),
    ...subject.system.properties.flatMap(({ source }) => (source === undefined ? [] : [source])),
  ]);
  return bibliography().filter(({ id }) => ids.has(id));
}

export function checkNextSteps(check: Check, stoppedBy: string | undefined): readonly string[] {
  const { finding, isExhaustive, request } = check;
  if (finding !== undefined)
    return [
      'Read the decisive steps, then the changes of each step.',
      ...(request.subject.kind === 'protocol'
        ? ['See it drawn: run_simulation {"replay": counterexample.replay, "include": ["space_time_svg"]}.']
        : []),
      'Fix the rule and check again with the same bounds.',
    ];
  if (!isExhaustive)
    return [
      `The search ended early${stoppedBy === undefined ? '' : ` (${stoppedBy})`}: give smaller bounds (fewer nodes, operations, terms, faults), or more time or states.`,
      ...(request.subject.kind === 'protocol'
        ? ['bounds.late_steps 0, then 1, 2, … explores deep paths on which few messages are late.']
        : []),
      'search random_walk looks deeper, but proves nothing.',
    ];
  return [
    request.subject.kind === 'protocol'
      ? 'Widen one bound at a time: max_term, operations, messages_per_link, faults.'
      : 'Try a larger configuration.',
    ...(request.subject.kind === 'protocol' && request.subject.cluster.variant === undefined
      ? [
          'Check a known bug (variant) under the same bounds and faults, to see whether they are wide enough to find it.',
        ]
      : []),
  ];
}
