import { chartsField } from '../../src/render/diagrams/charts-page.ts';
import { defineTool } from '../../src/runtime/registry/define-tool.ts';
import { briefReport } from './brief.ts';
import { briefChainReport, handleChain, ignoredChainArguments, isChain } from './chain/handler.ts';
import { handleGenerateRetryConfig } from './handler.ts';
import { ignoredRetryArguments } from './ignored.ts';
import { RETRY_INPUT_RULES } from './input-rules.ts';
import { translateTargetNames } from './native-names.ts';
import { retryReportSchema, retryRequestSchema } from './schema.ts';

export const generateRetryConfigTool = defineTool({
  name: 'generate_retry_config',
  title: 'Generate retry settings',
  description:
    'Writes a retry policy (exponential backoff, jitter, deadline, budget) for gRPC, Envoy, Istio, AWS, ' +
    'Resilience4j, Polly, Tenacity and others.',
  useWhen: 'reviewing retries, timeouts or hedging, or after a retry storm or thundering herd',
  notFor: 'election timeouts, or testing code (test_service)',
  input: retryRequestSchema,
  output: retryReportSchema,
  briefKeeps: [
    'problem?',
    'policy?',
    'configs?',
    'warnings?',
    'idempotency?.required',
    'success_probability?',
    'amplification?',
    'chain?',
    'recommended?.layers',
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
    {
      title: 'A client that retries through Envoy, during a failover of 10 s',
      input: {
        operation: 'GET /stock',
        outage_ms: 10_000,
        outage_errors: ['connect_failure'],
        layers: [
          {
            name: 'app',
            max_attempts: 3,
            initial_delay_ms: 1000,
            multiplier: 2,
            jitter_mode: 'none',
            retry_on: ['unavailable'],
          },
          { target: 'envoy', max_attempts: 3, initial_delay_ms: 25, retry_on: ['connect_failure'] },
        ],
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
  run: (request, { providedArguments }) =>
    isChain(request) ? handleChain(request, providedArguments) : handleGenerateRetryConfig(request, providedArguments),
  ignored: (request) => (isChain(request) ? ignoredChainArguments(request) : ignoredRetryArguments(request)),
  brief: (report, request) =>
    isChain(request) ? briefChainReport(report) : briefReport(report as Parameters<typeof briefReport>[0], request),
});
