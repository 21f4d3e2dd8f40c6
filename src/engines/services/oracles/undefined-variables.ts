/** Finds references to variables that nothing defines. They are sent as text, since `$` is also common in data. */

import { formatList } from '../../../kernel/format.ts';
import { expandVariables, urlVariableOf } from '../../../kernel/services/expand-variables.ts';
import type { ClientRequest, ServicePlan } from '../model/service-plan.ts';

/** A sentence with the remedy, if the requests have such a reference. */
export function describeUndefinedVariables({ setup, actions, testbed, secrets = {} }: ServicePlan): string | undefined {
  const builtIn = [
    'ACTOR',
    'SERVICE_URL',
    ...Object.keys(secrets),
    ...Object.keys({ ...testbed.stubs, ...testbed.services }).map(urlVariableOf),
  ];
  const sequences = actions.map((action) => [...setup, ...(action.setup ?? []), ...action.requests]);
  const names = [...new Set(sequences.flatMap((requests) => undefinedIn(requests, builtIn)))];
  if (names.length === 0) return undefined;
  const verb = names.length === 1 ? 'is not defined, and was' : 'are not defined, and were';
  return `${formatList(names.map((name) => `$${name}`))} ${verb} sent as text: add save to an earlier request, as in save: { ${names[0]}: { cookie: NAME } }, or write $$ for a dollar sign.`;
}

function undefinedIn(requests: readonly ClientRequest[], builtIn: readonly string[]): string[] {
  const defined = new Set(builtIn);
  return requests.flatMap(({ save, ...request }) => {
    const missing = 'command' in request ? [] : referencesIn(request).filter((name) => !defined.has(name));
    for (const name of Object.keys(save)) defined.add(name);
    return missing;
  });
}

function referencesIn(value: unknown): string[] {
  if (typeof value === 'object' && value !== null) return Object.values(value).flatMap(referencesIn);
  if (typeof value !== 'string') return [];
  const names: string[] = [];
  expandVariables(value, (name) => void names.push(name));
  // GraphQL declares its own variables, and OData's query options begin with a dollar sign.
  return names.filter((name) => !new RegExp(`\\([^)]*\\$${name}\\s*:|[?&]\\$${name}=`).test(value));
}
