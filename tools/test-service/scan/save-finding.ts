/** Describes a finding, and saves it beside the test file as an ordinary test with its scenario. */
import { stringify } from 'yaml';
import type { Cause } from '../../../src/engines/services/findings/cause.ts';
import type { ClientRequest, ServicePlan } from '../../../src/engines/services/plans/service-plan.ts';
import { variablesOf } from '../../../src/engines/services/recording/step.ts';
import type { Evidence } from '../../../src/engines/services/scan/case-search.ts';
import { type Mask, maskDeep } from '../../../src/kernel/secret-mask.ts';
import type { ServerServices, TestFile } from '../../../src/kernel/server-services.ts';
import { oneLine } from '../../../src/render/diagrams/describe-event.ts';
import { explainRun } from '../report/explain-run.ts';
import { loggedException } from '../report/logged-exception.ts';
import { describeViolation } from '../report/verdict.ts';
import { toScenario } from '../scenario.ts';
import { describeDifferences } from './differences.ts';
import type { ScanFinding } from './schema.ts';

const ROW_LENGTH_MAX = 300;
const TWO_REPLICAS = ' This schedule needs two processes: if only one is deployed, set replicas: 1.';

export interface Destination {
  /** Its document has only the environment and the setup. */
  readonly source: TestFile;
  readonly mask: Mask;
  readonly writeFile: ServerServices['writeFile'];
}

export function saveFinding({ id, kind }: Cause, evidence: Evidence, destination: Destination): ScanFinding {
  const { source, mask, writeFile } = destination;
  const { plan, needsTwoReplicas } = evidence;
  const run = maskDeep(evidence.run, mask);
  const text = describeViolation(run, plan.checks) + (needsTwoReplicas ? TWO_REPLICAS : '');
  const test = testFileOf(plan, source.document as { setup?: unknown[] });
  const finding = {
    id,
    kind,
    text,
    requests: [],
    conflict: explainRun(run, plan.checks).conflict,
    rows: describeDifferences(run.violation?.rows ?? []).map((row) => oneLine(row, ROW_LENGTH_MAX)),
    exception: loggedException(run),
    secrets: test.secrets ?? [],
  };
  const folder = /\.(?:ya?ml|json)$/i.test(source.name) ? source.name.replace(/[^/]*$/, '') : `${source.name}/`;
  const [testName, scenarioName] = [`quorate-finding-${id}.yaml`, `quorate-finding-${id}.scenario.yaml`];
  const write = (name: string, document: object): void =>
    writeFile(source.directory, name, stringify(document, { aliasDuplicateObjects: false, lineWidth: 0 }));
  try {
    write(testName, { description: text, ...test });
    write(scenarioName, { file: folder + testName, ...toScenario(run.schedule) });
  } catch {
    // A read-only folder must not hide the finding.
    return finding;
  }
  return { ...finding, test_file: folder + testName, scenario_file: folder + scenarioName };
}

function testFileOf(
  plan: ServicePlan,
  environment: { setup?: unknown[]; secrets?: string[] },
): Record<string, unknown> & { secrets?: string[] } {
  const { setup: own = [], ...rest } = environment;
  const setup = [...plan.setup, ...(plan.prelude ?? [])];
  const actions = plan.actions.flatMap(({ requests }) => requests);
  const used = new Set([...setup, ...actions].flatMap(variablesOf));
  const secrets = Object.keys(plan.secrets ?? {}).filter((name) => used.has(name));
  const checksOf = (when: string): object | undefined => {
    const queries = plan.checks.flatMap((check) =>
      check.when === when && 'sql' in check ? [[check.name, check.sql]] : [],
    );
    return queries.length === 0 ? undefined : Object.fromEntries(queries);
  };
  return {
    ...rest,
    // A test without checks rejects faults.
    ...(plan.checks.length === 0 && { faults: undefined }),
    ...(secrets.length > 0 && { secrets }),
    depth: 'quick',
    retry: plan.retry,
    setup: [...own, ...setup.slice(own.length).map(fileRequestOf)],
    actions: actions.map(fileRequestOf),
    never: checksOf('never'),
    finally: checksOf('finally'),
  };
}

function fileRequestOf({ save, waitMs, ...request }: ClientRequest): object {
  const common = { ...(Object.keys(save).length > 0 && { save }), wait_seconds: waitMs && waitMs / 1_000 };
  if ('command' in request) return { run: request.command, ...common };
  if ('message' in request) {
    const { message, ...content } = request;
    return { publish: message.fields, headers: message.headers, ...content, ...common };
  }
  const { method, path, headers, ...rest } = request;
  return {
    [method.toLowerCase()]: path,
    ...(Object.keys(headers).length > 0 && { headers }),
    ...rest,
    ...common,
  };
}
