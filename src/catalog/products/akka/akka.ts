import type { Product } from '../product.ts';

/** The logistic approximation of the normal tail: 1 / (1 + e^(1.5976 y + 0.070566 y³)). */
const TAIL = { linear: 1.5976, cubic: 0.070566 } as const;
const DEVIATIONS_AT_PHI_8 = deviationsAtPhi(8);

export const akka: Product = {
  title: 'Akka Cluster',
  aliases: ['akka-cluster'],
  elections: {
    heartbeatsBypassDisk: true,
    mainSetting: 'acceptable-heartbeat-pause',
    hasOwnQuorumRule: true,
    settings: [
      { name: 'heartbeat-interval', defaultValue: 1000, scalesWithLatency: true },
      { name: 'acceptable-heartbeat-pause', defaultValue: 3000, scalesWithLatency: true },
      { name: 'min-std-deviation', defaultValue: 100, scalesWithLatency: true },
      { name: 'stable-after', defaultValue: 20_000, scalesWithLatency: false },
    ],
    heartbeat: { 'heartbeat-interval': 1 },
    timeout: {
      'heartbeat-interval': 1,
      'acceptable-heartbeat-pause': 1,
      'min-std-deviation': DEVIATIONS_AT_PHI_8,
    },
    windows: [
      {
        until: 'an unreachable node is downed',
        parts: [
          { part: 'since the last heartbeat', of: 'heartbeat-interval', times: [-1, 0] },
          { part: 'mean interval', of: 'heartbeat-interval', times: [1, 1] },
          { part: 'acceptable pause', of: 'acceptable-heartbeat-pause', times: [1, 1] },
          {
            part: 'deviations until phi is 8',
            of: 'min-std-deviation',
            times: [DEVIATIONS_AT_PHI_8, DEVIATIONS_AT_PHI_8],
          },
          { part: 'until the next check for unreachable nodes', of: 'ms', times: [0, 1000] },
          { part: 'split brain resolver waits for stability', of: 'stable-after', times: [1, 1] },
        ],
      },
    ],
    rules: [],
    config: {
      file: 'application.conf',
      text:
        'akka.cluster {\n  downing-provider-class = "akka.cluster.sbr.SplitBrainResolverProvider"\n  failure-detector {\n    threshold = 8.0\n    heartbeat-interval = {heartbeat-interval} ms\n' +
        '    acceptable-heartbeat-pause = {acceptable-heartbeat-pause} ms\n    min-std-deviation = {min-std-deviation} ms\n  }\n' +
        '  split-brain-resolver.stable-after = {stable-after} ms\n}\n',
    },
    detector: 'phi_accrual',
    source: 'https://doc.akka.io/libraries/akka-core/current/typed/failure-detector.html',
  },
};

/**
 * Returns the number of standard deviations above the mean interval at which phi reaches `phi`. With Akka's
 * approximation, this is the real root of a cubic.
 */
export function deviationsAtPhi(phi: number): number {
  const { linear, cubic } = TAIL;
  const exponent = Math.log(10 ** phi - 1);
  const scale = Math.sqrt(linear / (3 * cubic));
  return 2 * scale * Math.sinh(Math.asinh((3 * exponent) / (2 * linear * scale)) / 3);
}
