/**
 * docs/model-checking.md: what can be explored, and the language of properties; from the definitions, so that it cannot
 * be stale.
 */
import { EXPRESSION_OPERATORS } from '../../src/engines/model-checker/expressions/expression-operators.ts';
import { MODELS } from '../../src/engines/model-checker/models/catalogue.ts';
import { PROTOCOLS } from '../../src/engines/protocols/catalogue.ts';
import { expectedOf, type Setting } from '../../src/engines/protocols/settings.ts';
import type { GeneratedFile } from './generated-file.ts';
import { table } from './markdown.ts';

const FIGURE_8 = `quorate check-model raft --variant commits-earlier-terms --max-term 4 \\
  bounds.timeouts=5 bounds.late_steps=1 \\
  'operations=[[{"kind":"write","key":0,"value":1}],[{"kind":"write","key":0,"value":2}]]'`;

export function generateModelReference(): GeneratedFile {
  const sections = [
    '# Model checking',
    'Generated from the source by `npm run codegen`.',
    'The tool [`check_model`](../tools/README.md#check_model) and the command `quorate check-model` explore every schedule of a protocol or of a reference model within bounds.',
    '## Protocols',
    'Run by the same code as in simulations. `variant` builds in one of the known mistakes.',
    table(['Protocol', 'What it is', 'Known mistakes'], PROTOCOLS.map(protocolRow)),
    '## Deep paths',
    'Every order of messages is explored, which ends at some fifteen steps of a cluster. What lies deeper is reached by two bounds, each exhaustive in what it leaves, and named in the answer:',
    [
      '- `bounds.late_steps`: what a step sends arrives at once and in order, but for so many steps whose messages come at any later time or never. Begin with 0; each more multiplies the states (delay-bounded scheduling, Emmi, Qadeer and Rakamaric, POPL 2011).',
      '- `first_steps`: every path begins with these, worded as counterexamples word them. A step that is not possible there is refused with a list of those that are.',
    ].join('\n'),
    'So Figure 8 of the Raft paper is found by the code of the protocol, in 31 steps:',
    `\`\`\`sh\n${FIGURE_8}\n\`\`\``,
    '## Reference models',
    'Written from the specifications, and counted as TLC and Stateright count them. Each setting goes into `config`.',
    ...MODELS.flatMap(({ name, title, description, settings }) => [
      `### \`${name}\`: ${title}`,
      description,
      table(['Setting', 'Values', 'Default', 'It'], settings.map(settingRow)),
    ]),
    '## Properties of your own',
    'An expression over the state as `check_model` shows it: `nodes`, `messages`, `environment` of a cluster, or the variables of a model. Nothing is executed but these operators; a test runs every example.',
    table(['Written', 'Also', 'Meaning', 'Example'], EXPRESSION_OPERATORS.map(operatorRow)),
  ];
  return { path: 'docs/model-checking.md', content: `${sections.join('\n\n')}\n` };
}

function protocolRow({ name, description, variants }: (typeof PROTOCOLS)[number]): string[] {
  return [`\`${name}\``, description, variants.map((variant) => `\`${variant.name}\``).join(', ')];
}

function settingRow(setting: Setting): string[] {
  return [`\`${setting.name}\``, expectedOf(setting), `\`${setting.standard}\``, setting.description];
}

function operatorRow({ name, aliases, meaning, example }: (typeof EXPRESSION_OPERATORS)[number]): string[] {
  return [`\`${name}\``, aliases.map((alias) => `\`${alias}\``).join(' '), meaning, `\`${example}\``];
}
