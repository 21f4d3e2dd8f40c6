/**
 * Turns a user's module into a workload. Every call of the user's code is guarded, so that its bugs are reported as
 * errors with a file and a line, and never as violations by the program.
 */

import { copyJson, describeValue } from '../../../kernel/javascript-values.ts';
import type { UserModule } from '../../../kernel/user-module.ts';
import type { Outcome } from '../../histories/history.ts';
import { type CompiledModel, compileModel } from '../../histories/models/custom-model.ts';
import { conclusionFindings } from '../checks/conclusion.ts';
import type { Body } from '../message.ts';
import { runModuleCheck } from './module-check.ts';
import type { Definition } from './module-definition.ts';
import { loadDefinition } from './module-definition.ts';
import { guardedGenerator } from './module-generator.ts';
import { ModuleGuard } from './module-guard.ts';
import type { Phase, Request, WorkloadOptions } from './request.ts';
import type { Generate } from './sessions.ts';
import { requestWithFields, sessionSource } from './sessions.ts';
import type { Workload } from './workload.ts';

/** The first runs of each thread evaluate the module twice, to compare the requests. */
const RUNS_VERIFIED = 8;

export function moduleWorkload(path: string, module: UserModule): Workload {
  const guard = new ModuleGuard(path, module);
  const first = loadDefinition(guard);
  const { reads = first.model?.reads ?? [] } = first;
  const model = first.model && guardedModel(first.model, guard);
  const name = model === undefined ? undefined : `the ${model.name}`;
  let runs = 0;
  return {
    name: path,
    isModule: true,
    activity: `send the requests of ${guard.fileName}`,
    property: first.property ?? name ?? `the check in ${guard.fileName}`,
    example: { type: 'read' },
    runsOn: ['nodes', 'servers'],
    options: [],
    isWrite: ({ f }) => !reads.includes(f),
    check: { violations: conclusionFindings, ...(model && { history: { model, consistency: 'linearizable' } }) },
    create: (options) => {
      const definition = loadDefinition(guard);
      const twin = runs++ < RUNS_VERIFIED ? loadDefinition(guard) : undefined;
      const generator = (name: 'session' | Phase): Generate | undefined =>
        definition[name] && guardedGenerator(name, definition, twin, guard);
      const source = sessionSource(
        {
          session: guardedGenerator('session', definition, twin, guard),
          setup: generator('setup'),
          final: generator('final'),
          toRequest: (body) => requestOf(body, definition, guard, options),
        },
        options,
      );
      return {
        ...source,
        check: (operations, final) => {
          guard.throwDeferred();
          return runModuleCheck(definition, guard, { operations, final, nodes: options.nodes });
        },
      };
    },
  };
}

function guardedModel(model: NonNullable<Definition['model']>, guard: ModuleGuard): CompiledModel {
  const guarded = (name: 'step' | 'describeState'): unknown => {
    const method = model[name];
    if (typeof method !== 'function') return method;
    return (...args: unknown[]) => guard.call(`model.${name}`, () => Reflect.apply(method, model, args));
  };
  return compileModel({ ...model, step: guarded('step'), describeState: guarded('describeState') });
}

const OUTCOMES: Readonly<Record<string, Outcome>> = { ok: 'ok', failed: 'failed', unknown: 'open' };
/** The fields that the protocol itself needs in a request to a node, and in a line for the client program of a server. */
const RESERVED = { nodes: ['msg_id', 'in_reply_to'], servers: ['id', 'f'] };

function requestOf(body: Body, definition: Definition, guard: ModuleGuard, { forServers }: WorkloadOptions): Request {
  const reserved = RESERVED[forServers === true ? 'servers' : 'nodes'].find((field) => field in body);
  if (reserved !== undefined)
    guard.reject(`a ${body.type} request has the field ${reserved}, which the protocol needs`, 'Rename the field.');
  const key = definition.key && guard.call('key', () => definition.key?.(structuredClone(body)));
  const classify: Request['classify'] = (response, usual) => {
    // A response arrives during a node's step, where an exception would be taken for the node's own.
    const outcome = guard.deferErrors(() => outcomeOf(response, body, definition, guard));
    return { outcome: outcome ?? usual, isRejected: outcome === 'failed' };
  };
  return { ...requestWithFields(body), ...(key !== undefined && { key: copyJson(key, 'key') }), classify };
}

function outcomeOf(response: Body, request: Body, definition: Definition, guard: ModuleGuard): Outcome | undefined {
  if (definition.outcome === undefined) return undefined;
  const name = guard.call('outcome', () => definition.outcome?.(structuredClone(response), structuredClone(request)));
  if (name === undefined) return undefined;
  if (typeof name === 'string' && Object.hasOwn(OUTCOMES, name)) return OUTCOMES[name];
  return guard.reject(`outcome returned ${describeValue(name)}`, "Return 'ok', 'failed', 'unknown' or nothing.");
}
