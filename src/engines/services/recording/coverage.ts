/** Compares a replayed recording with the tables and the documented operations of its service. */
import { subjectsOf } from '../model/outcome.ts';
import { effectsOf } from '../model/schedule.ts';
import type { Operation } from './openapi.ts';
import type { Step } from './step.ts';

/** The tables, keys, files and stubs that the request changed. */
export function changedTargets(step: Step): string[] {
  return [
    ...subjectsOf(step.delta),
    ...(step.writesFiles ? ['files'] : []),
    ...new Set(effectsOf(step.work).flatMap(({ verb, target }) => (verb === 'call' ? target : []))),
  ];
}

export function unwrittenTables(tables: readonly string[], steps: readonly Step[]): string[] {
  const written = new Set(steps.flatMap(({ delta }) => subjectsOf(delta)));
  return tables.filter((table) => !written.has(table)).sort();
}

/** The writing operations without a successful request. A concrete path takes precedence over a template, as in OpenAPI. */
export function missingOperations(operations: readonly Operation[], steps: readonly Step[]): string[] {
  const concreteFirst = operations.toSorted((a, b) => a.path.split('{').length - b.path.split('{').length);
  const covered = steps.flatMap(({ request, status = 0, hasFailed }) => {
    if (!('method' in request) || request.stub !== undefined || hasFailed || status >= 400) return [];
    const path = request.path.replace(/\?.*/s, '');
    return concreteFirst.find(({ method, pattern }) => method === request.method && pattern.test(path)) ?? [];
  });
  return operations.filter((each) => !covered.includes(each)).map(({ method, path }) => `${method} ${path}`);
}
