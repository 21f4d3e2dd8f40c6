/** The outcomes of the last release's manual that have changed on purpose. */
import type { Outcome } from './manual.ts';

interface Break {
  readonly commands: readonly string[];
  /** The fields that their results no longer have. */
  readonly lacks?: readonly string[];
  /** The exit code and the verdict that they have now. */
  readonly outcome?: Partial<Pick<Outcome, 'exitCode' | 'verdict'>>;
  /** A quotation from its upgrade step in the changelog. */
  readonly step: string;
}

export const BREAKS: readonly Break[] = [
  {
    commands: ['quorate logs examples/fleet'],
    lacks: ['until'],
    step: '`findings` is empty unless a known cluster shows a fault or its health',
  },
  {
    commands: [
      'quorate call tune_timeouts system=etcd rtt_ms=130 setting_ms=1000',
      `quorate call tune_timeouts '{"nodes":5,"rtt_ms":4,"election_timeout_min_ms":150,"election_timeout_max_ms":155}'`,
      'quorate retry "POST /payments" --max-attempts 4 --retry-on 5xx',
      'quorate retry "GET /stock" --max-attempts 3 --layers 3,3 utilization=0.8',
      `quorate call plan_transaction '{"steps":[{"name":"seat","try":"hold","confirm":"book","cancel":"free"},"payment"],"pattern":"tcc"}'`,
      `quorate call plan_transaction '{"steps":["debit","credit"],"requirements":{"atomic":true,"non_blocking":true,"partitions":true}}'`,
      `quorate call plan_transaction pattern=saga steps='[{"name":"charge","type":"pivot"},{"name":"reserve","compensation":"release"},{"name":"ship","type":"retriable"}]'`,
      `quorate call plan_transaction pattern=2pc participants='["postgresql","sqlite"]'`,
      `quorate call plan_partitions '{"nodes":8,"key_distribution":{"zipf_exponent":1},"system":"dynamodb","requests_per_second":40000}'`,
    ],
    outcome: { exitCode: 1, verdict: 'violated' },
    step: 'A result whose first sentence reports a failure has the verdict `violated`',
  },
  {
    commands: [`quorate call plan_recovery '{"system":"consul","scenario":"member-lost","deployment":"helm"}'`],
    outcome: { exitCode: 3, verdict: 'unknown' },
    step: '`plan_recovery` without commands',
  },
  {
    commands: [
      String.raw`quorate call interpret_logs '{"logs":[{"text":"[INFO] raft_election: Node 3 became leader for term 42\n[WARN] replication_lag: Follower 2 is 1500ms behind\n[ERROR] split_brain: Detected two leaders in term 42"}]}'`,
    ],
    outcome: { exitCode: 1 },
    step: '`quorate call interpret_logs` has the exit codes of `quorate logs`',
  },
  {
    commands: [
      'quorate call run_simulation system=etcd sites.us-east-1=2 sites.us-west-2=2 sites.eu-west-1=1 scenario=site-down runs=3',
    ],
    lacks: ['system'],
    step: '`next_calls` no longer suggests 1,000 more runs',
  },
];
