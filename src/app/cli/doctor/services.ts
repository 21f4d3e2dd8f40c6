/** Checks the prerequisites of service tests. They are optional, so a missing one does not change the exit code. */
import { loadPlan } from '../../../../tools/test-service/file/load-plan.ts';
import { serviceFileSchema } from '../../../../tools/test-service/file/service-file-schema.ts';
import { FailureError } from '../../../kernel/failure.ts';
import { invariant } from '../../../kernel/invariant.ts';
import { createPrograms } from '../../../runtime/programs/programs.ts';
import { STORE_NAMES } from '../../../runtime/services/stores/catalog.ts';
import type { CheckResult } from './checks.ts';

export async function checkServiceTests(path: string): Promise<CheckResult[]> {
  if (process.platform !== 'linux') {
    const nextStep = 'Use the container of docs/start/container.md.';
    return [{ status: 'absent', subject: 'Service tests', detail: 'they need Linux', nextStep }];
  }
  const host = await checkTestbed('C compiler and isolation', { stubs: ['probe'] }, path);
  const results = [host];
  if (host.status === 'ok')
    for (const name of STORE_NAMES) results.push(await checkTestbed(`Store ${name}`, { [name]: true }, path));
  return results;
}

/** Opens the testbed of a test file with these keys, in an empty folder. */
async function checkTestbed(name: string, keys: object, path: string): Promise<CheckResult> {
  const subject = `${name} (for service tests)`;
  const programs = createPrograms({ directory: process.cwd(), isConfined: false, path });
  invariant(programs.testbeds !== undefined, 'Linux has testbeds');
  try {
    const file = serviceFileSchema.parse({ ...keys, actions: [{ run: [process.execPath] }] });
    const plan = await loadPlan(file, programs.folder('doctor'), programs.testbeds);
    const testbeds = await programs.testbeds.openTestbeds(plan.testbed);
    await testbeds.open().finally(() => testbeds.close());
    const detail = testbeds.isIsolated ? 'started' : 'started without isolation, because QUORATE_ISOLATION is off';
    return { status: 'ok', subject, detail };
  } catch (error) {
    if (!(error instanceof FailureError)) return { status: 'absent', subject, detail: String(error) };
    const { message, received, nextStep } = error.failure;
    return { status: 'absent', subject, detail: received ? `${message} (${received})` : message, nextStep };
  } finally {
    programs.close();
  }
}
