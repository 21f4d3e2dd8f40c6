import { describe, expect, test } from 'vitest';
import { registry } from '../../../tools/index.ts';
import { attempt, renderFailure } from '../../kernel/failure.ts';
import { describeTool } from '../../runtime/registry/define-tool.ts';
import { TOOL_GROUPS, withoutPrograms } from '../../runtime/registry/tool-groups.ts';
import { AGENT_TEXT } from '../agent/persona.generated.ts';
import { INSTRUCTIONS } from './instructions.ts';
import { findPrompt, servedPrompts } from './prompt-requests.ts';
import { PROMPTS } from './prompts.generated.ts';
import { restrictToTools } from './served-content.ts';

const FULL = { registry, prompts: PROMPTS, agentCard: AGENT_TEXT };
const NAMES = registry.tools.map(({ name }) => name);
const WITHOUT_RUN = { ...FULL, registry: withoutPrograms(registry) };

test('serves everything unless tools are left out', () => {
  expect(restrictToTools(FULL, undefined)).toEqual(FULL);
});

describe.each([
  ['with --run', FULL],
  ['without --run', WITHOUT_RUN],
])('%s', (_, full) => {
  test.each([undefined, ...Object.keys(TOOL_GROUPS), 'read_run'])(
    'and --tools %s, only a prompt mentions an unserved tool, and says that it is missing',
    (group) => {
      const content = restrictToTools(full, group === undefined ? undefined : [group]);
      const served = content.registry.tools.map(({ name }) => name);
      const descriptions = content.registry.tools.map(describeTool);
      const texts = JSON.stringify([INSTRUCTIONS, content.agentCard, descriptions]);
      expect(NAMES.filter((name) => !served.includes(name) && texts.includes(name))).toEqual([]);
      for (const { template } of content.prompts)
        for (const name of NAMES.filter((each) => !served.includes(each) && template.includes(each)))
          expect(template).toContain(`does not offer the tool ${name}.`);
      expect(content.agentCard).toContain('You are a distributed-systems engineer.');
    },
  );
});

test.each([
  ['test_service', undefined, ['--run']],
  ['test_service', ['verify'], ['--run']],
  ['test_implementation', ['design'], ['--tools', '--run']],
  ['check_model', ['design'], ['--tools']],
])('without --run, a call of %s with --tools %j names %j', (tool, selection, flags) => {
  const outcome = attempt(() => restrictToTools(WITHOUT_RUN, selection).registry.find(tool));
  const message = outcome.ok ? '' : renderFailure(outcome.failure);
  expect(message).toContain('input/unknown_tool');
  expect(message.match(/--\w+/g)).toEqual(flags);
});

test.each([
  ['test_a_service', undefined, true],
  ['test_a_service', ['verify'], true],
  ['test_a_service', ['design'], false],
  ['review_change', undefined, true],
])(
  'without --run, the prompt %s keeps its steps and names the setting; with --tools %j, listed is %s',
  (name, tools, isListed) => {
    const { prompts } = restrictToTools(WITHOUT_RUN, tools);
    const prompt = findPrompt(prompts, name);
    expect(prompt.template).toContain(findPrompt(PROMPTS, name).template.trimEnd());
    expect(prompt.template).toMatch(/does not offer the tool test_service.*--run.*quorate test/);
    expect(servedPrompts(prompts).includes(prompt)).toBe(isListed);
  },
);

test('only whole rows, items and paragraphs are removed', () => {
  const agentCard =
    '# A\n\n| a | b |\n|---|---|\n| x | `check_model` |\n| y | `read_run` |\n\nOne\ncheck_model.\n\n- z\n- it\n  check_model';
  expect(restrictToTools({ ...FULL, agentCard }, ['debug']).agentCard).toBe(
    '# A\n\n| a | b |\n|---|---|\n| y | `read_run` |\n\n- z',
  );
});
