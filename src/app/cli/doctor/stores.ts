/** Tests the telemetry stores of a sources file. */
import { attempt } from '../../../kernel/failure.ts';
import { spellText } from '../../../kernel/text.ts';
import { checkSources } from '../../../runtime/sources/check-sources.ts';
import { readSourcesFile } from '../../../runtime/sources/sources-file.ts';
import type { CheckResult } from './checks.ts';

export async function checkStores(file: string): Promise<CheckResult[]> {
  const config = attempt(() => readSourcesFile(file));
  if (!config.ok) {
    const { message, nextStep } = config.failure;
    return [{ status: 'problem', subject: `Sources file ${file}`, detail: message, nextStep: spellText(nextStep) }];
  }
  return (await checkSources(config.value)).flatMap(({ name, kind, found, problems }): CheckResult[] => {
    const subject = `Store ${name} (${kind})`;
    if (problems.length === 0) return [{ status: 'ok', subject, detail: found }];
    return problems.map(({ message, repair }) => ({ status: 'problem', subject, detail: message, nextStep: repair }));
  });
}
