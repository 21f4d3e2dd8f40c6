/** The messages with which programs and their supervisors report a change of state, at any level. */

/** `starting` begins a process, and `started` says that it is ready. `restarted` is a supervisor's reaction to an exit. */
export type StateChangeKind =
  | 'starting'
  | 'started'
  | 'restarted'
  | 'stopped'
  | 'exited'
  | 'killed'
  | 'waiting'
  | 'up'
  | 'down'
  | 'elected'
  | 'stepped down'
  | 'fenced'
  | 'joined'
  | 'left'
  | 'schema changed';

export interface StateChange {
  readonly kind: StateChangeKind;
  /** The unit, container, server or member. Empty if the line is about its own writer. */
  readonly subject: string;
  /** The exit code, the signal or the reason; or an empty string. */
  readonly detail: string;
}

export interface StatePattern {
  readonly kind: StateChangeKind;
  /** The groups `subject` and `detail` are optional. */
  readonly pattern: RegExp;
  readonly sample: string;
  /** The message is a change only if this program wrote it. */
  readonly program?: string;
}

const NAME = String.raw`["'\[]?(?<subject>[\w.@:/-]{1,200}?)["'\]]?`;
const UNIT = String.raw`(?<![\w@.\\-])(?<subject>[\w@.\\-]{1,200})\.service: `;
/** Sessions, timers, mounts and the scopes of containers start and stop all day. */
const SERVICE = String.raw`(?!.*(?:[Ss]ession|[Ss]lice|[Tt]arget|User |Daily|[Tt]imer|[Ss]ocket|[Mm]ount|\.scope|libcontainer))(?<subject>[^\s.][^\n]{0,200}?)(?:\.service - .*|\.)$`;

function row(kind: StateChangeKind, pattern: string, sample: string, program?: string): StatePattern {
  return { kind, pattern: new RegExp(pattern.replaceAll('NAME', NAME)), sample, ...(program && { program }) };
}

const raw = String.raw;

/** The first pattern that matches decides. */
export const STATE_PATTERNS: readonly StatePattern[] = [
  // systemd, Docker Compose, Kubernetes, supervisord, PM2 and the kernel
  row(
    'killed',
    raw`${UNIT}Main process exited, code=(?:killed|dumped), status=\d+/(?<detail>\w+)`,
    'api.service: Main process exited, code=killed, status=9/KILL',
  ),
  row(
    'exited',
    raw`${UNIT}(?:Main|Control) process exited, code=exited,? status=(?<detail>\d+)`,
    'api.service: Main process exited, code=exited, status=1/FAILURE',
  ),
  row(
    'waiting',
    raw`${UNIT}Start request (?<detail>repeated too quickly)`,
    'api.service: Start request repeated too quickly.',
  ),
  row('restarted', raw`${UNIT}Scheduled restart job`, 'api.service: Scheduled restart job, restart counter is at 3.'),
  row(
    'stopped',
    raw`(?:^|: )Stopping ${SERVICE.replace('|\\.)$', '|\\.{3})$')}`,
    'Stopping The API server...',
    'systemd',
  ),
  row('started', raw`(?:^|: )Started ${SERVICE}`, 'Started The API server.', 'systemd'),
  row(
    'exited',
    raw`(?:^|\s)(?![Pp]rocess |[Cc]ommand |\d+ )NAME exited with code (?<detail>\d+)`,
    'shop-api-1 exited with code 137',
  ),
  row(
    'restarted',
    raw`Back-off restarting failed container(?: NAME in pod)?`,
    'Back-off restarting failed container api in pod api-0_shop',
  ),
  row(
    'restarted',
    raw`Container NAME failed (?<detail>\w+ probe), will be restarted`,
    'Container api failed liveness probe, will be restarted',
  ),
  row(
    'waiting',
    raw`container "[^"]+" in pod "[^"]+" is waiting to start: (?<detail>[\w ]+)`,
    'container "api" in pod "api-0" is waiting to start: CreateContainerConfigError',
  ),
  row('exited', raw`\bexited: NAME \(exit status (?<detail>\d+)`, 'exited: api (exit status 1; not expected)'),
  row(
    'killed',
    raw`\b(?:exited|stopped): NAME \(terminated by (?<detail>SIG\w+)`,
    'exited: api (terminated by SIGKILL; not expected)',
  ),
  row('started', raw`\bspawned: NAME with pid`, "spawned: 'api' with pid 42"),
  row(
    'exited',
    raw`App NAME (?:with id .* )?exited with code \[(?<detail>\d+)`,
    'App [api:0] exited with code [1] via signal [SIGINT]',
  ),
  row(
    'killed',
    raw`(?<detail>[Oo]ut of memory): Kill(?:ed)? process \d+ \((?<subject>[^)]{1,100})\)`,
    'Out of memory: Killed process 912 (java) total-vm:8123456kB',
  ),
  row(
    'killed',
    raw`(?<subject>server process|[Ww]orker(?: process)?|child(?: pid)?) \(?(?:PID |pid:)?\d+\)? (?:was terminated by|exited on|exit|was sent) (?:signal )?(?!SIG(?:TERM|INT|HUP))(?<detail>\w+)`,
    'server process (PID 912) was terminated by signal 9: Killed',
  ),
  row(
    'exited',
    raw`(?<subject>Worker) \(pid:\d+\) exited with code (?<detail>\d+)`,
    'Worker (pid:912) exited with code 3',
  ),
  // A program's own lines
  row(
    'starting',
    raw`\bStarting \w+ (?:v\S+ )?(?:using Java|on \S+ with PID)`,
    'Starting ShopApplication v1.4 using Java 21 with PID 1',
  ),
  row(
    'starting',
    raw`\b[Ss]tarting (?:gunicorn|PostgreSQL|PgBouncer|RabbitMQ|Grafana|Prometheus|Puma|uWSGI|MariaDB|development server|Nest application)\b`,
    'Starting gunicorn 23.0.0',
  ),
  row(
    'starting',
    raw`\b(?:Redis|Valkey) is starting|\bMongoDB starting|\) starting as process \d|"Starting" version=|\bStarted server process \[|\bLinux version \d`,
    'oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo',
  ),
  row(
    'started',
    raw`\bStarted \w+ in [\d.]+ seconds|\bServer startup in |\b[Aa]pplication (?:startup complete|(?:successfully )?started)\b`,
    'Started ShopApplication in 8.2 seconds (process running for 9.1)',
  ),
  row(
    'started',
    raw`(?<!group, )\b[Rr]eady (?:to (?:accept|handle)|for) connections|\bServer startup complete|\bresuming normal operations|#\d+: nginx/\d|\bWaiting for connections|\[KafkaServer id=\d+\] started`,
    'database system is ready to accept connections',
  ),
  row(
    'started',
    raw`\b(?:[Ss]erver|[Aa]pp) (?:is )?(?:started|listening|running)(?: (?:on|at) |\W*$)`,
    'Server listening on port 3000',
  ),
  row(
    'exited',
    raw`APPLICATION FAILED TO START|\bApplication (?:run|startup) failed|\bapp crashed\b|\bWorker failed to boot|\bFatal error .*\. Exiting\.|\[ERROR\] (?:\[MY-\d+\] \[Server\] )?Aborting$`,
    'APPLICATION FAILED TO START',
  ),
  row(
    'stopped',
    raw`\b(?:[Rr]eceived|[Cc]aught|[Gg]ot|Handling) (?:signal:? )?(?:SIG(?:TERM|INT)|term\b|\w+ shutdown request)|\bSIG(?:TERM|INT)\)? (?:signal )?received`,
    'received fast shutdown request',
  ),
  row(
    'stopped',
    raw`\bCommencing graceful shutdown|\b(?:Application|Server) is shutting down|: Normal shutdown|\bUser requested shutdown|\bTerminating process due to signal|\bA valid shutdown command was received|\bStopping service \[?Catalina`,
    'Commencing graceful shutdown. Waiting for active requests to complete',
  ),
  // Health checks of HAProxy, Cassandra, NGINX and Ceph
  row(
    'down',
    raw`\b(?:Server|InetAddress) NAME is (?:now |going )?DOWN`,
    'Server web/app1 is DOWN, reason: Layer4 connection problem',
  ),
  row('up', raw`\b(?:Server|InetAddress) NAME is (?:now )?UP`, 'Server web/app1 is UP, reason: Layer4 check passed'),
  row(
    'down',
    raw`\bupstream server temporarily disabled .*upstream: "\w+://(?<subject>[^/"]+)`,
    'upstream server temporarily disabled while connecting to upstream, upstream: "http://10.0.0.2:80/"',
  ),
  row(
    'down',
    raw`\b(?<subject>osd\.\d+) (?:failed \(|marked itself down)`,
    'osd.2 failed (root=default,host=a) (connection refused reported by osd.0)',
  ),
  row('up', raw`\b(?<subject>osd\.\d+) \S+ boot\b`, 'osd.2 [v2:10.0.0.2:6800/1,v1:10.0.0.2:6801/1] boot'),
  row('down', raw`\bNode NAME status is now: NodeNotReady`, 'Node worker-1 status is now: NodeNotReady'),
  // Elections and fencing
  row(
    'elected',
    raw`\bbecame leader at term|\b[Ee]ntering [Ll]eader state|\bElection succeeded|\bpromoted self to leader|\bsuccessfully acquired lease|\breceived promote request`,
    '8e9e05c52164694d became leader at term 3',
  ),
  row(
    'elected',
    raw`\+switch-master \S+ \S+ \d+ (?<subject>\S+ \d+)`,
    '+switch-master main 10.0.0.1 6379 10.0.0.2 6379',
  ),
  row(
    'stepped down',
    raw`\bAttempting to step down|\bStepping down from primary|\bdemot(?:ed|ing) self|\bleader ?election lost`,
    'Attempting to step down in response to replSetStepDown command',
  ),
  row(
    'fenced',
    raw`\b(?:Cluster node|Node|Peer) NAME (?:will be fenced|was terminated \()`,
    'Cluster node db2 will be fenced: peer is no longer part of the cluster',
  ),
  row('fenced', raw`\bFencing broker (?<subject>\d+)`, 'Fencing broker 2 because its session has timed out.'),
  // Members
  row('left', raw`\bNode NAME state is now lost`, 'Node db2 state is now lost'),
  row('joined', raw`\bNode NAME state is now member`, 'Node db2 state is now member'),
  row(
    'left',
    raw`\b(?:removed member (?=.*[\da-f]{15})|EventMember(?:Leave|Failed): NAME )`,
    'serf: EventMemberLeave: web-2 10.0.0.2',
  ),
  row(
    'joined',
    raw`\b(?:added member (?=.*[\da-f]{15})|EventMemberJoin: NAME )`,
    'serf: EventMemberJoin: web-2 10.0.0.2',
  ),
  // Schemas: a statement, Flyway, Liquibase, Django, Alembic and Rails
  row(
    'schema changed',
    raw`(?:statement|execute [^:]{1,40}): +(?<detail>(?:ALTER|DROP|CREATE(?: UNIQUE)?) (?:TABLE|INDEX|SCHEMA|DATABASE)) (?:CONCURRENTLY )?(?:IF (?:NOT )?EXISTS )?NAME(?:[ ;(]|$)`,
    'LOG:  statement: DROP INDEX orders_customer_idx',
  ),
  row(
    'schema changed',
    raw`\bMigrating schema \S+ to version|\bChangeSet \S+ ran successfully|\bApplying \w+\.\d{4}_\w+\.\.\.|\bRunning upgrade \S* ?-> |\bMigrating to \w+ \(\d+\)`,
    'Migrating schema "public" to version "7 - add index"',
  ),
];

/** Most messages have none of these, and so cost one search. */
const ANY_PATTERN = new RegExp(
  STATE_PATTERNS.map(({ pattern }) => pattern.source.replaceAll(/\?<(?:subject|detail)>/g, '?:')).join('|'),
);
const SEARCHED_LENGTH_MAX = 500;
const NONE: readonly StatePattern[] = [];

export function statePatternsOf(message: string): readonly StatePattern[] {
  const text = message.slice(0, SEARCHED_LENGTH_MAX);
  return ANY_PATTERN.test(text) ? STATE_PATTERNS.filter(({ pattern }) => pattern.test(text)) : NONE;
}

/** `program` is empty if the line has no separate name of its program, which the message may then have. */
export function stateChangeIn(
  message: string,
  program: string,
  patterns: readonly StatePattern[] = statePatternsOf(message),
): StateChange | undefined {
  for (const { kind, pattern, program: own } of patterns) {
    if (own !== undefined && own !== program && !message.includes(`${own}[`)) continue;
    const match = pattern.exec(message.slice(0, SEARCHED_LENGTH_MAX));
    if (match === null) continue;
    const { subject = '', detail = '' } = match.groups ?? {};
    // An id would make a subject of each run of one job.
    return { kind, subject: subject.replaceAll(/[\da-f-]{12,}(?<=\d.*)/g, '<*>'), detail };
  }
  return undefined;
}
