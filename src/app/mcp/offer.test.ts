import { expect, test } from 'vitest';
import { registry } from '../../../tools/index.ts';
import { TOOL_GROUPS } from '../../runtime/registry/tool-groups.ts';
import { AGENT_TEXT } from '../agent/persona.generated.ts';
import { INSTRUCTIONS } from './instructions.ts';
import { narrowOffer } from './offer.ts';
import { PROMPTS } from './prompts.generated.ts';

const WHOLE = { registry, prompts: PROMPTS, agentCard: AGENT_TEXT };
const NAMES = registry.tools.map(({ name }) => name);

test('everything is offered unless tools are chosen', () => {
  expect(narrowOffer(WHOLE, undefined)).toBe(WHOLE);
});

test.each([...Object.keys(TOOL_GROUPS), 'read_run'])(
  'with --tools %s no text names a tool that is missing',
  (group) => {
    const offer = narrowOffer(WHOLE, [group]);
    const served = offer.registry.tools.map(({ name }) => name);
    const texts = [INSTRUCTIONS, offer.agentCard, ...offer.prompts.map(({ template }) => template)].join('\n');
    expect(NAMES.filter((name) => !served.includes(name) && texts.includes(name))).toEqual([]);
    expect(offer.agentCard).toContain('You are a distributed-systems engineer.');
  },
);

test('only whole rows, items and paragraphs are removed', () => {
  const agentCard =
    '# A\n\n| a | b |\n|---|---|\n| x | `check_model` |\n| y | `read_run` |\n\nOne\ncheck_model.\n\n- z\n- it\n  check_model';
  expect(narrowOffer({ ...WHOLE, agentCard }, ['debug']).agentCard).toBe(
    '# A\n\n| a | b |\n|---|---|\n| y | `read_run` |\n\n- z',
  );
});
