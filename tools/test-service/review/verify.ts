/** Decides whether a finding is fixed: runs its saved tests, and then scans its other cases. */
import { hashesOf } from '../../../src/engines/services/findings/finding-id.ts';
import { FINDINGS_FOLDER } from '../../../src/engines/services/model/service-plan.ts';
import { type CodedVerdict, holdsOrUnknown } from '../../../src/kernel/coded-verdict.ts';
import { fail, renderReceived } from '../../../src/kernel/failure.ts';
import { plural } from '../../../src/kernel/format.ts';
import { invariant } from '../../../src/kernel/invariant.ts';
import { violated } from '../../../src/kernel/verdict.ts';
import { oneLine } from '../../../src/render/diagrams/describe-event.ts';
import { requireServers, type TestContext } from '../../testing/context.ts';
import { type TestReport, testRequestSchema } from '../../testing/schema.ts';
import { type ResolvedFile, withEnvironment } from '../file/load-environment.ts';
import { serviceFileSchema } from '../file/service-file-schema.ts';
import { withMailLogin } from '../mail-login.ts';
import { pathIn } from '../scan/recorded-secrets.ts';
import { runScan } from '../scan/run-scan.ts';
import { type ServiceRequest, serviceRequestSchema } from '../schema.ts';
import { runResolvedTest } from '../service-test.ts';

const REASON_LENGTH_MAX = 280;
const IDS_MAX = 20;

export type VerifyReport = CodedVerdict &
  Pick<TestReport, 'evidence' | 'assumptions' | 'references' | 'next_steps'> & {
    readonly verified: { readonly test_files: string[] };
  };

/** Without an id, all saved findings are verified, up to the first that is not fixed. */
export async function verify(
  id: string | undefined,
  environment: ResolvedFile,
  request: ServiceRequest,
  context: TestContext,
): Promise<VerifyReport> {
  const { testbeds: services } = context.programs;
  invariant(services !== undefined, 'a call that can read a test file can open testbeds');
  const saved = services.listFindings(pathIn(environment, FINDINGS_FOLDER));
  const ids = saved.filter((each) => id === undefined || each === id || isSameFinding(each, id));
  if (ids.length === 0) failWithoutFinding(id, saved);
  const paths = ids.map((each) => pathIn(environment, `${FINDINGS_FOLDER}/${each}.yaml`));
  const rest = { evidence: [], assumptions: [], references: [], next_steps: [] };
  const verified = { test_files: paths.map((path) => services.relativePath('.', path)) };
  let schedules = 0;
  for (const [index, path] of paths.entries()) {
    const own = id ?? ids[index] ?? '';
    const isOther = (found: string): boolean =>
      !isSameFinding(found, own) && saved.some((each) => isSameFinding(found, each));
    for await (const { result, failure } of search(path, request, context, isOther)) {
      schedules += result.exercised.schedules ?? 0;
      const evidence = { basis: 'sampled', exercised: { schedules } } as const;
      if (failure !== undefined) {
        const summary = `${own} is not fixed. ${oneLine(failure, REASON_LENGTH_MAX)}`;
        return { ...violated({ ...evidence, summary }), ...rest, verified };
      }
      if (result.verdict === 'unknown') return { ...pickVerdict(result), ...rest, verified };
    }
  }
  const summary = `${id === undefined ? `All ${plural(ids.length, 'saved test')} pass` : `${id} is fixed`}: no violation in ${plural(schedules, 'likely schedule')}, and no remembered serial result has changed.`;
  const hasRun = {
    isMet: schedules > 0,
    code: 'scan/no_case',
    missing: 'No schedule ran',
    remedy: 'scan again',
  } as const;
  const verdict = holdsOrUnknown({
    summary,
    basis: 'sampled',
    exercised: { schedules },
    requires: [hasRun],
    unused: [],
  });
  return { ...verdict, ...rest, verified };
}

/** `isOther` recognizes the known findings that the same cases may still have. */
async function* search(
  path: string,
  { threads, seconds, reference }: ServiceRequest,
  caller: TestContext,
  isOther: (id: string) => boolean,
): AsyncGenerator<{ readonly result: CodedVerdict; readonly failure: string | undefined }> {
  const context = { ...caller, providedArguments: [] };
  const servers = requireServers(context.programs);
  const source = await withEnvironment(await servers.readTestFile({ file: path }), servers);
  const settings = { threads, seconds, reference };
  const test = await runResolvedTest(source, testRequestSchema.parse({ ...settings, file: path }), context);
  yield {
    result: test as CodedVerdict,
    failure: test.verdict === 'violated' ? (test.findings[0]?.text ?? test.summary) : undefined,
  };
  const { cases, recording } = serviceFileSchema.shape.finding.parse(Object(source.document).finding) ?? {};
  if (cases === undefined) return;
  const scanned = await withEnvironment(await servers.readTestFile({ file: source.environment }), servers);
  const scan = recording === undefined || pathIn(source, recording);
  const result = await withMailLogin(scanned, (each) =>
    runScan(each, serviceRequestSchema.parse({ ...settings, file: source.environment, scan }), context, cases),
  );
  const [finding] = result.scan.findings.filter(({ id }) => !isOther(id));
  const { not_reached: open, undecided, not_replayed: skipped } = result.scan;
  const gap = [...open, ...undecided, ...skipped][0];
  yield {
    failure: finding && `${finding.requests[0]}: ${finding.text}`,
    result:
      result.verdict === 'violated' && gap !== undefined
        ? holdsOrUnknown({
            ...result,
            requires: [
              {
                isMet: false,
                code: 'scan/undecided',
                missing: `There is no result for ${gap}`,
                remedy: 'scan its route with only',
              },
            ],
            unused: [],
          })
        : result,
  };
}

function pickVerdict(result: CodedVerdict): CodedVerdict {
  const { verdict, summary, basis, exercised } = result;
  return { verdict, summary, basis, exercised, reason_codes: Object(result).reason_codes } as CodedVerdict;
}

/** A finding that merges several symptoms has the hash of each. */
function isSameFinding(id: string, other: string): boolean {
  return hashesOf(id).some((hash) => hashesOf(other).includes(hash));
}

function failWithoutFinding(id: string | undefined, saved: readonly string[]): never {
  return fail('input/invalid', {
    message: `${FINDINGS_FOLDER} beside the test file has no such finding`,
    path: 'verify',
    received: renderReceived(id),
    expected:
      saved.length === 0 ? 'the id of a finding that a scan has saved' : `one of ${saved.slice(0, IDS_MAX).join(', ')}`,
    nextStep:
      saved[0] === undefined
        ? 'Scan first, for example with "scan":"requests.yaml".'
        : `For example: "verify":"${saved[0]}"`,
  });
}
