import { expect, test } from 'vitest';
import { registry } from '../../../tools/index.ts';
import { TOOL_GROUPS } from '../../runtime/registry/tool-groups.ts';
import { AGENT_TEXT } from '../agent/persona.generated.ts';
import { INSTRUCTIONS } from './instructions.ts';
import { PROMPTS } from './prompts.generated.ts';
import { restrictToTools } from './served-content.ts';

const FULL = { registry, prompts: PROMPTS, agentCard: AGENT_TEXT };
const NAMES = registry.tools.map(({ name }) => name);

test('serves everything unless tools are selected', () => {
  expect(restrictToTools(FULL, undefined)).toBe(FULL);
});

test.each([...Object.keys(TOOL_GROUPS), 'read_run'])(
  'with --tools %s, no text mentions a tool that is not served',
  (group) => {
    const content = restrictToTools(FULL, [group]);
    const served = content.registry.tools.map(({ name }) => name);
    const texts = [INSTRUCTIONS, content.agentCard, ...content.prompts.map(({ template }) => template)].join('\n');
    expect(NAMES.filter((name) => !served.includes(name) && texts.includes(name))).toEqual([]);
    expect(content.agentCard).toContain('You are a distributed-systems engineer.');
  },
);

test('only whole rows, items and paragraphs are removed', () => {
  const agentCard =
    '# A\n\n| a | b |\n|---|---|\n| x | `check_model` |\n| y | `read_run` |\n\nOne\ncheck_model.\n\n- z\n- it\n  check_model';
  expect(restrictToTools({ ...FULL, agentCard }, ['debug']).agentCard).toBe(
    '# A\n\n| a | b |\n|---|---|\n| y | `read_run` |\n\n- z',
  );
});
