/** Renders a handoff as Markdown that a person or any agent can answer without knowing the handoff format. */
import type { Handoff } from '../../src/runtime/schemas/handoff.ts';
import type { DistributedProblem } from '../../src/runtime/schemas/problem.ts';
import type { StartingSpecification } from '../../src/runtime/schemas/starting-specification.ts';

interface Design {
  readonly problem: DistributedProblem;
  readonly summary: string;
}

export function handoffMessage(
  { question, reason, inputs, evidence, assumptions, expected_output_schema: reply, specification }: Handoff,
  design?: Design,
): string {
  const findings = evidence.map(({ claim, reproduce }) =>
    reproduce === undefined ? claim : `${claim} (reproduce: ${reproduce})`,
  );
  return [
    question,
    `Why you are asked: ${reason}`,
    ...section('Given', inputs),
    ...section('Established', findings),
    ...section('Assumed, not verified', assumptions),
    ...(design === undefined ? [] : [`Problem: \`${JSON.stringify(design.problem)}\``, `Design: ${design.summary}`]),
    ...(specification === undefined ? [] : specificationSection(specification, design?.problem.system)),
    `Please reply with: ${reply.required.join(', ').replaceAll('_', '-')}.`,
  ].join('\n\n');
}

function specificationSection(
  { specification, invariants, properties, check_deadlock: checksDeadlock }: StartingSpecification,
  system: string | undefined,
): string[] {
  return [
    system === undefined
      ? 'The core of the design in TLA+:'
      : `The quorum rule in TLA+, not a model of ${system} itself:`,
    ['```tla', specification.trimEnd(), '```'].join('\n'),
    ...section('Properties to check', [
      ...invariants.map((name) => `invariant ${name}`),
      ...properties.map((name) => `temporal property ${name}`),
      ...(checksDeadlock ? ['no deadlock'] : []),
    ]),
  ];
}

function section(title: string, items: readonly string[]): string[] {
  return items.length === 0 ? [] : [[`${title}:`, ...items.map((item) => `- ${item}`)].join('\n')];
}
