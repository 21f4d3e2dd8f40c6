/** Runs a search on a `MemoryTestbed`. */
import { Ledger } from '../execution/ledger.ts';
import type { Testbed, Testbeds } from '../../../kernel/services/testbed.ts';
import { searchService, type TestOptions } from '../search/search-service.ts';
import type { SearchRecord } from '../search/search-record.ts';
import type { ServicePlan } from '../model/service-plan.ts';
import { type Data, MemoryTestbed, type Program, type State } from './memory-testbed.ts';

export interface Service {
  /** The handlers of each action's requests. Actions with the same handlers are copies. */
  readonly actions: readonly (Program | readonly Program[])[];
  readonly workers?: Readonly<Record<string, Program>>;
  /** Runs in each replica. */
  readonly background?: Program;
  readonly never?: (state: State) => boolean;
  readonly finally?: (state: State) => boolean;
  readonly seed?: Data;
  readonly plan?: Partial<ServicePlan>;
  /** Replaces methods of the testbed. */
  readonly testbed?: Partial<Testbed>;
}

/** By default, the search has no faults, and ends after one preemption. */
export async function search(
  service: Service,
  { bound = 1, ...options }: Partial<TestOptions> & { readonly bound?: number } = {},
): Promise<SearchRecord & { readonly testbeds: readonly MemoryTestbed[] }> {
  const { plan, testbeds, open } = deployInMemory(service);
  const record = await searchService(
    plan,
    { open } as Testbeds,
    {
      faults: [],
      depth: 'full',
      scenario: undefined,
      runs: 1,
      threads: 1,
      hasBudget: (deviations) => deviations <= bound,
      ...executionInMemory(),
      onProgress: () => {},
      ...options,
    },
  );
  return Object.assign(record, { testbeds });
}

export const executionInMemory = () => ({ sleep: async () => {}, ledger: new Ledger(() => 0) });

export function deployInMemory(service: Service): { plan: ServicePlan; testbeds: MemoryTestbed[]; open: () => Promise<Testbed> } {
  const programs: Record<string, Program> = service.background ? { service: service.background } : {};
  const all = [...service.actions.flat(), ...Object.values(service.workers ?? {})];
  const nameOf = (program: Program): string => `/p${all.indexOf(program)}`;
  for (const program of all) programs[nameOf(program)] = program;
  const plan = planOf(service, nameOf);
  const checks = { never: service.never ?? (() => false), finally: service.finally ?? (() => false) };
  const testbeds: MemoryTestbed[] = [];
  const open = async (): Promise<Testbed> => {
    testbeds.push(new MemoryTestbed(plan.testbed, { programs, checks, seed: service.seed ?? {} }));
    return Object.assign(testbeds.at(-1) ?? {}, service.testbed) as unknown as Testbed;
  };
  return { plan, testbeds, open };
}

function planOf(service: Service, nameOf: (program: Program) => string): ServicePlan {
  const actions = service.actions.map((handlers, index) => {
    const paths = [handlers].flat().map(nameOf);
    const requests = paths.map((path) => ({ method: 'POST', path, headers: {}, json: {}, save: {} }));
    return { actor: String.fromCharCode(65 + index), requests, identity: paths.join() };
  });
  const workers = Object.entries(service.workers ?? {}).map(([name, program]) => [name, nameOf(program)] as const);
  const processes = new Map([...actions.map(({ actor }) => [actor, 'service'] as const), ...workers]);
  const db = { urlVariable: 'DB_URL', isSql: true, canEvict: true, views: {}, isExposed: true };
  return {
    testbed: { actors: [...processes.keys()], stores: { db }, stubs: { api: {} } } as unknown as ServicePlan['testbed'],
    processes,
    workers: workers.map(([name]) => name),
    setup: [],
    actions,
    checks: (['never', 'finally'] as const).flatMap((when) => (service[when] ? { name: when, when, sql: when } : [])),
    retry: { attempts: 4, statuses: ['5xx'] },
    pauseMs: 360_000,
    outageMs: 45_000,
    hasOneReplica: false,
    ...service.plan,
  };
}
