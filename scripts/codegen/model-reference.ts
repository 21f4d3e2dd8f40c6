/** Generates docs/design/model-checking.md from the definitions of the protocols, reference models and property language. */
import { EXPRESSION_OPERATORS } from '../../src/engines/model-checker/expressions/expression-operators.ts';
import { MODELS } from '../../src/engines/model-checker/models/catalog.ts';
import { PROTOCOLS } from '../../src/engines/protocols/catalog.ts';
import type { Setting } from '../../src/engines/protocols/settings.ts';
import type { GeneratedFile } from './generated-file.ts';
import { table } from './markdown.ts';
import { valuesOf } from './setting-values.ts';

const FIGURE_8 = `quorate check-model raft --variant commits-earlier-terms --max-term 4 \\
  bounds.timeouts=5 bounds.late_steps=1 \\
  'operations=[[{"kind":"write","key":0,"value":1}],[{"kind":"write","key":0,"value":2}]]'`;

export function generateModelReference(): GeneratedFile {
  const sections = [
    '# Model checking',
    'Generated from the source by `npm run codegen`.',
    'The tool [`check_model`](../../tools/README.md#check_model) and the command `quorate check-model` explore every interleaving of a built-in protocol or reference model within given bounds. To check your own TLA+ specification, see [specifications.md](specifications.md).',
    '## Protocols',
    'The model checker runs the same protocol code as the simulator. `variant` selects a seeded bug.',
    table(['Protocol', 'Description', 'Variants'], PROTOCOLS.map(protocolRow)),
    '## Deep counterexamples',
    'Exploring every message order is feasible to a depth of about 15 steps. Two options reach deeper states. The search is exhaustive within them, and the result states which were used:',
    [
      '- `bounds.late_steps`: messages are delivered immediately and in order, except for those of at most this many steps, which may be delayed arbitrarily or lost. Start with 0, because each increment multiplies the state count (delay-bounded scheduling; Emmi, Qadeer and Rakamaric, POPL 2011).',
      '- `first_steps`: a prefix for every path, written as steps appear in counterexamples. A step that is not enabled is rejected with a list of the enabled steps.',
    ].join('\n'),
    'For example, this command finds Figure 8 of the Raft paper in 31 steps:',
    `\`\`\`sh\n${FIGURE_8}\n\`\`\``,
    '## Reference models',
    'These models follow published specifications, and their state counts match those of TLC and Stateright. Pass settings in `config`.',
    ...MODELS.flatMap(({ name, title, description, settings }) => [
      `### \`${name}\`: ${title}`,
      description,
      settings.map(settingItem).join('\n'),
    ]),
    '## Custom properties',
    'A property is an expression over the state that `check_model` prints: `nodes`, `messages` and `environment` for a protocol, or the variables of a reference model. Expressions are limited to these operators and cannot run other code.',
    table(['Operator', 'Aliases', 'Meaning', 'Example'], EXPRESSION_OPERATORS.map(operatorRow)),
  ];
  return { path: 'docs/design/model-checking.md', content: `${sections.join('\n\n')}\n` };
}

function protocolRow({ name, description, variants }: (typeof PROTOCOLS)[number]): string[] {
  return [`\`${name}\``, description, variants.map((variant) => `\`${variant.name}\``).join(', ')];
}

/** A description is a predicate, which completes the setting's name to a sentence. */
function settingItem(setting: Setting): string {
  return `- \`${setting.name}\` (${valuesOf(setting)}; default \`${setting.default}\`) ${setting.description}.`;
}

function operatorRow({ name, aliases, meaning, example }: (typeof EXPRESSION_OPERATORS)[number]): string[] {
  return [`\`${name}\``, aliases.map((alias) => `\`${alias}\``).join(' '), meaning, `\`${example}\``];
}
