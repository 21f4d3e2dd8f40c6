/** The overview of `quorate retry`: the configurations or the policy, one list of warnings, and the main figures. */
import type { ChainReport, RetryReport } from '../../../../tools/generate-retry-config/schema.ts';
import { capitalize } from '../../../kernel/format.ts';
import type { ToolResult } from '../../../runtime/registry/define-tool.ts';

export function retryOverview(brief: ToolResult, report: RetryReport): ToolResult {
  return report.chain === undefined ? policyOverview(brief, report) : chainOverview(brief, report);
}

function chainOverview({ summary, verdict, assumptions }: ToolResult, report: ChainReport): ToolResult {
  const { chain = [], recommended, configs } = report;
  const range = ({ min, max }: { min: number; max: number }): string => (min === max ? `${min}` : `${min}–${max}`);
  const fields = (layer: object): string =>
    Object.entries(layer)
      .map(([name, value]) => `${name}=${String(value)}`)
      .join(' ');
  return {
    summary,
    verdict,
    'the given chain': chain.map(({ error, success_rate, call_ms, attempts, executions }) => ({
      error,
      success_rate,
      call_ms: call_ms === undefined ? 'forever' : range(call_ms),
      attempts: range(attempts),
      executions,
    })),
    'recommended layers': recommended?.layers.map((layer, index) => ({ layer: index + 1, settings: fields(layer) })),
    configs: configs.map(({ layer, content }) => ({ layer, content })),
    warnings: configs.flatMap(({ layer, warnings }) => warnings.map((warning) => `${layer}: ${warning}`)),
    assumptions,
  };
}

function policyOverview(brief: ToolResult, { configs, warnings, amplification }: RetryReport): ToolResult {
  const {
    summary,
    verdict,
    basis: _basis,
    policy,
    idempotency,
    configs: _,
    warnings: __,
    amplification: ___,
    ...figures
  } = brief;
  const { key, window_s } = idempotency as Partial<RetryReport['idempotency']>;
  const prefix = (target: string): string => (configs.length > 1 ? `${target}: ` : '');
  // The only configuration has already been printed, so it has no content here.
  const files = configs.filter(({ content }) => content !== undefined);
  return {
    summary,
    verdict,
    policy,
    configs: files.map(({ target, content, validated_by }) => ({ target, validated_by, content })),
    warnings: [
      ...warnings.map(({ message }) => `${capitalize(message)}.`),
      ...configs.flatMap(({ target, warnings: own }) => own.map((warning) => prefix(target) + warning)),
    ],
    validated_by: files.length === 0 ? configs[0]?.validated_by : undefined,
    'attempts per call': `${amplification.usual} on average, up to ${amplification.all_layers} during an outage`,
    'idempotency key': key === undefined ? undefined : `${key}, kept for ${window_s} s`,
    ...figures,
  };
}
