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
    'and --tools %s, no text mentions an unserved tool',
    (group) => {
      const content = restrictToTools(full, group === undefined ? undefined : [group]);
      const served = content.registry.tools.map(({ name }) => name);
      const descriptions = content.registry.tools.map(describeTool);
      const texts = JSON.stringify([INSTRUCTIONS, content.agentCard, servedPrompts(content.prompts), descriptions]);
      expect(NAMES.filter((name) => !served.includes(name) && texts.includes(name))).toEqual([]);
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

test('a request for a prompt that needs an unserved tool names the setting', () => {
  const { prompts } = restrictToTools(WITHOUT_RUN, undefined);
  expect(findPrompt(prompts, 'test_a_service').template).toMatch(/needs the tool test_service.*--run/);
});

test('only whole rows, items and paragraphs are removed', () => {
  const agentCard =
    '# A\n\n| a | b |\n|---|---|\n| x | `check_model` |\n| y | `read_run` |\n\nOne\ncheck_model.\n\n- z\n- it\n  check_model';
  expect(restrictToTools({ ...FULL, agentCard }, ['debug']).agentCard).toBe(
    '# A\n\n| a | b |\n|---|---|\n| y | `read_run` |\n\n- z',
  );
});
