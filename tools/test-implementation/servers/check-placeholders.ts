/** Rejects mistakes in the placeholders of a server plan before anything is started. */
import {
  blockDepth,
  CLIENT_PORT,
  PEER_PORT,
  PLACEHOLDER_NAMES,
  placeholdersIn,
  portsIn,
} from '../../../src/engines/harness/drivers/servers/placeholders.ts';
import { allTemplates, type ServerPlan } from '../../../src/engines/harness/drivers/servers/server-plan.ts';
import { closestName } from '../../../src/kernel/closest-name.ts';
import { fail, renderReceived } from '../../../src/kernel/failure.ts';

/** Each level can multiply the text by the number of servers. */
const BLOCK_DEPTH_MAX = 2;
/** A shorter word is close to some placeholder by chance, as in the format string `{i}`. */
const TYPO_LENGTH_MIN = 4;

export function checkPlaceholders(plan: ServerPlan, source: string): void {
  const templates = allTemplates(plan);
  const failOn = (problem: string, received: string, expected: string, nextStep: string): never =>
    fail('input/invalid', {
      message: `${source} has ${problem}`,
      received: renderReceived(received),
      expected,
      nextStep,
    });
  for (const template of templates) {
    const depth = blockDepth(template, BLOCK_DEPTH_MAX);
    const example = 'For example: {each:{name}={host}}';
    if (depth === undefined) failOn('a block that is not closed', template, 'a } for every {', example);
    else if (depth > BLOCK_DEPTH_MAX)
      failOn('deeply nested blocks', template, `at most ${BLOCK_DEPTH_MAX} levels`, example);
    if (template.includes('\0')) failOn('a NUL character', template, 'text', 'Remove the character.');
  }
  const ports = [...new Set([CLIENT_PORT, PEER_PORT, ...Object.keys(plan.ports)])];
  const port = portsIn(templates).find((name) => !ports.includes(name));
  if (port !== undefined)
    failOn(
      'an undeclared port',
      port,
      `one of ${ports.join(', ')}`,
      `Declare it in the test file: ports: { ${port}: 7000 }`,
    );
  for (const { text, name, argument = '', isKnown } of placeholdersIn(templates)) {
    if (name === 'setting' && isKnown && !Object.hasOwn(plan.settings, argument))
      failOn(
        'an undeclared setting',
        text,
        'a name under settings',
        `Declare it in the test file: settings: { ${argument}: 1 }`,
      );
    // The arguments `server` and `client` have always passed unknown placeholders on.
    const mayBeTypo = !isKnown && plan.directory !== undefined && name.length >= TYPO_LENGTH_MIN;
    const closest = mayBeTypo ? closestName(name, PLACEHOLDER_NAMES) : undefined;
    if (closest !== undefined && (closest !== name || argument === ''))
      failOn('an unknown placeholder', text, `one of ${PLACEHOLDER_NAMES.join(', ')}`, `Did you mean ${closest}?`);
  }
}
