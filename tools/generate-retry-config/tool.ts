import { chartsField } from '../../src/render/diagrams/charts-page.ts';
import { defineTool } from '../../src/runtime/registry/define-tool.ts';
import { briefReport } from './brief.ts';
import { handleGenerateRetryConfig } from './handler.ts';
import { ignoredRetryArguments } from './ignored.ts';
import { RETRY_INPUT_RULES } from './input-rules.ts';
import { translateTargetNames } from './native-names.ts';
import { retryReportSchema, retryRequestSchema } from './schema.ts';

export const generateRetryConfigTool = defineTool({
  name: 'generate_retry_config',
  title: 'Generate retry settings',
  description:
    'Writes a retry policy (exponential backoff, jitter, deadline, budget) for gRPC, Envoy, Istio, AWS SDKs, ' +
    'Resilience4j, Polly, Tenacity and others, and computes its load and success rate.',
  useWhen: 'reviewing retries, timeouts or hedging, or after a retry storm or thundering herd',
  notFor: 'election timeouts, or testing the code (test_service)',
  input: retryRequestSchema,
  output: retryReportSchema,
  briefKeeps: [
    'problem?',
    'policy?',
    'configs?',
    'warnings?',
    'idempotency.required',
    'success_probability',
    'amplification',
  ],
  diagram: chartsField('Retries and load'),
  examples: [
    {
      title: 'Payments over gRPC behind Envoy, with a key, a budget and a deadline',
      input: {
        operation: 'shop.Payments/Charge',
        idempotent: true,
        attempt_timeout_ms: 1000,
        deadline_ms: 10_000,
        retry_budget: 0.1,
        targets: ['grpc', 'envoy'],
      },
    },
    { title: 'The default policy and its problems under load', input: {} },
    {
      title: 'A maximum delay below the initial delay',
      input: { initial_delay_ms: 1000, max_delay_ms: 100 },
      fails: 'input/conflict',
    },
    { title: 'An unknown target', input: { targets: ['grcp'] }, fails: 'input/invalid' },
  ],
  clampedArguments: ['clients', 'utilization'],
  translateArguments: translateTargetNames,
  inputRules: RETRY_INPUT_RULES,
  run: (request, { providedArguments }) => handleGenerateRetryConfig(request, providedArguments),
  ignored: ignoredRetryArguments,
  brief: briefReport,
});
