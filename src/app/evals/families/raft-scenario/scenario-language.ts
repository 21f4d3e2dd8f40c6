/** Describes the scenario language for a model without tools, from the step schema that the tool itself publishes. */
import * as z from 'zod';
import { stepSchema } from '../../../../../tools/testing/step-schema.ts';
import { ACTION_FIELDS, ACTIONS } from '../../../../engines/harness/scenario.ts';
import { LIMITS } from '../../scenarios/check-scenario.ts';

/** The information that a caller of the tool gets from its results. */
const DETAILS = [
  'The nodes have just started when the first step runs, and there is no leader yet.',
  'Clients reach every node at once, whatever the faults. A request waits for its response for about 20 ms by default, and stays open afterwards, so a later response counts.',
  'A partition drops the messages that are sent or due while it lasts. A rule applies when a message is due, before any partition.',
  "elect and timeout move only that node's clock ahead. elect makes up to four attempts, each of up to 9 ms; the first may only make a deposed leader step down. Its default wait afterwards is 9 ms.",
  'wait_for_message waits until a matching message is sent. A crash after a send does not wait: it is armed, and the next step runs.',
  'A crashed node keeps its disk, and loses the messages that arrive while it is down. A paused node receives them when it resumes.',
  'A step that cannot happen is skipped.',
];

export function scenarioLanguage(): string {
  const excluded: readonly string[] = LIMITS.excludedFields;
  const isAllowed = (field: string): boolean => !excluded.includes(field);
  const actions = ACTIONS.filter((action) => !LIMITS.excludedActions.includes(action)).map(
    (action) => `- ${action}: ${[...ACTION_FIELDS[action], 'optional'].filter(isAllowed).join(', ')}`,
  );
  const fields = Object.entries(stepSchema.shape)
    .filter(([field]) => isAllowed(field))
    .map(([field, schema]) => `- ${field} (${field === 'do' ? 'the action' : typeOf(schema)}): ${schema.description}`);
  return [
    'A scenario is {"steps":[…]}, and each step is an object such as {"do":"elect","node":"n0"}. The actions, and the fields that each accepts:',
    ...actions,
    '\nThe fields:',
    ...fields,
    '\nDetails:',
    ...DETAILS.map((detail) => `- ${detail}`),
  ].join('\n');
}

function typeOf(schema: z.core.$ZodType): string {
  if (schema instanceof z.ZodOptional) return typeOf(schema.unwrap());
  if (schema instanceof z.ZodArray) return `list of ${typeOf(schema.element)}`;
  if (schema instanceof z.ZodUnion) return schema.options.map(typeOf).join(' or ');
  if (schema instanceof z.ZodEnum) return schema.options.map((option) => JSON.stringify(option)).join(' or ');
  return schema instanceof z.ZodRecord ? 'object' : (schema as z.ZodType).type;
}
