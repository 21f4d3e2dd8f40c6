/**
 * Generates a day of a shop with 132 pods, in the formats of NGINX, pino, structlog, slog and Python's logging. The
 * traffic has a daily rhythm, pods are replaced by deployments, and orders fail for two minutes.
 */
import { appendFileSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';

const DAY_MS = Date.UTC(2027, 0, 5);
const INCIDENT = { from: 47_840, until: 47_960 };
const REPLICAS = { nginx: 4, api: 24, orders: 12, inventory: 12, worker: 4 } as const;
type Service = keyof typeof REPLICAS;
const DEPLOYMENTS: readonly (readonly [second: number, service: Service])[] = [
  [36_300, 'api'],
  [41_400, 'orders'],
  [51_000, 'inventory'],
  [60_000, 'api'],
  [70_000, 'worker'],
];
const AGENTS = ['Mozilla/5.0', 'ShopApp/5.2 (iOS)', 'ShopApp/5.1 (Android)'];
const DIGITS = '0123456789';
const LETTERS = 'abcdefghijklmnopqrstuvwxyz';
const BASE_62 = DIGITS + LETTERS + LETTERS.toUpperCase();
const FLUSH_LINES = 2000;

interface Pod {
  readonly name: string;
  lines: string[];
}

interface FleetOptions {
  /** Spreads the requests over more pods. */
  readonly podFactor?: number;
  /** Writes the files as a kubelet does, with opaque ids of customers and many user agents. */
  readonly isKubernetes?: boolean;
}

/** 20 requests per second make about 1 GB. Returns the numbers of lines and pods. */
export function writeFleetDay(
  folder: string,
  requestsPerSecond: number,
  { podFactor = 1, isKubernetes = false }: FleetOptions = {},
): { lines: number; pods: number } {
  mkdirSync(folder, { recursive: true });
  const random = seededRandom();
  const word = (letters: string, length: number): string =>
    Array.from({ length }, () => letters[random(letters.length)]).join('');
  const pods: Pod[] = [];
  const suffix = (length: number): string => word('bcdfghjklmnpqrstvwxz2456789', length);
  const start = (service: Service, hash: string): Pod =>
    pods[pods.push({ name: `${service}-${hash}-${suffix(5)}`, lines: [] }) - 1] as Pod;
  const replicasOf = (service: Service, hash = suffix(10)): Pod[] =>
    Array.from({ length: podFactor * REPLICAS[service] }, () => start(service, hash));
  const live = new Map((Object.keys(REPLICAS) as Service[]).map((service) => [service, replicasOf(service)]));
  const flush = (pod: Pod): void => appendFileSync(join(folder, `${pod.name}.log`), pod.lines.splice(0).join(''));
  const agents = isKubernetes ? manyAgents(word) : AGENTS;
  let lines = 0;
  let prefix = '';
  const write = (service: Service, replica: number, line: (pod: string) => string): void => {
    const pod = live.get(service)?.[(replica % REPLICAS[service]) * podFactor + (lines % podFactor)] as Pod;
    lines++;
    if (pod.lines.push(`${prefix}${line(pod.name)}\n`) === FLUSH_LINES) flush(pod);
  };
  for (let second = 0; second < 86_400; second++) {
    for (const [at, service] of DEPLOYMENTS) if (at === second) live.set(service, replicasOf(service));
    const rate = requestsPerSecond * (1 - 0.7 * Math.cos((2 * Math.PI * (second - 10_800)) / 86_400));
    const count = Math.floor(rate + random(1000) / 1000);
    for (let index = 0; index < count; index++) {
      const ms = DAY_MS + 1000 * second + Math.floor((1000 * index) / count);
      const isBroken = second >= INCIDENT.from && second < INCIDENT.until;
      if (isKubernetes) prefix = `${new Date(ms).toISOString().slice(0, -1)}${word(DIGITS, 6)}Z stdout F `;
      const customer = isKubernetes ? `cus_${word(BASE_62, 14)}` : undefined;
      writeRequest({ ms, id: word('0123456789abcdef', 32), isBroken, random, agents, customer }, write);
    }
  }
  for (const pod of pods) flush(pod);
  return { lines, pods: pods.length };
}

function manyAgents(word: (letters: string, length: number) => string): readonly string[] {
  const systems = [
    'Windows NT 10.0; Win64; x64',
    'Macintosh; Intel Mac OS X 10_15_7',
    'X11; Linux x86_64',
    'Linux; Android 14; K',
    'iPhone; CPU iPhone OS 18_1 like Mac OS X',
  ];
  return Array.from({ length: 150 }, (_, at) =>
    at % 5 === 4
      ? `${word(LETTERS, 7)}bot/2.${at} (+https://${word(LETTERS, 6)}.example/bot)`
      : `Mozilla/5.0 (${systems[(at >> 2) % 5]}) AppleWebKit/537.36 (KHTML, like Gecko) ${word(LETTERS, 6)}/${at}.0.0.0 Safari/537.36`,
  );
}

interface Request {
  readonly agents: readonly string[];
  readonly customer: string | undefined;
  readonly ms: number;
  readonly id: string;
  readonly isBroken: boolean;
  readonly random: (below: number) => number;
}

type Write = (service: Service, replica: number, line: (pod: string) => string) => void;

function writeRequest({ ms, id, isBroken, random, agents, customer }: Request, write: Write): void {
  const time = new Date(ms).toISOString();
  const replica = random(24);
  const kind = random(10);
  const [method, path] =
    kind < 2 ? ['POST', '/orders'] : ['GET', kind < 4 ? `/orders/${random(1000)}` : `/products/${random(1000)}`];
  const hasFailed = isBroken && method === 'POST';
  const status = hasFailed ? 502 : random(50) === 0 ? 404 : 200;
  const tookMs = 5 + random(80);
  const structlog = (fields: object): string =>
    JSON.stringify({ request_id: id, customer, ...fields, timestamp: time }).replaceAll(/(":|,(?="))/g, '$1 ');
  if (kind >= 4 || kind < 2)
    write(
      'inventory',
      replica,
      () =>
        `time=${time} level=INFO msg="handled request" request_id=${id} method=GET path=/stock/${random(1000)} status=200 cache=hit duration=${tookMs / 4}ms`,
    );
  if (hasFailed)
    write('orders', replica, () =>
      structlog({
        event: 'unhandled exception',
        level: 'error',
        exception:
          'Traceback (most recent call last):\n  File "/app/orders.py", line 9, in create\nPoolTimeout: no connection after 2.00 sec',
      }),
    );
  if (kind < 4)
    write('orders', replica, () =>
      structlog({
        method,
        path,
        status: hasFailed ? 500 : status,
        duration_ms: tookMs / 2,
        event: 'request finished',
        level: 'info',
      }),
    );
  if (kind < 2 && !hasFailed)
    write(
      'worker',
      replica,
      () =>
        `${time.replace('T', ' ').replace('.', ',').slice(0, -1)} INFO [worker] job done order=${random(1e6)}${customer ? ` customer=${customer}` : ''} request_id=${id} took=0.0${tookMs}s`,
    );
  write('api', replica, (hostname) =>
    JSON.stringify({
      level: hasFailed ? 50 : 30,
      time: ms,
      pid: 1,
      hostname,
      req: { id, method, url: path },
      res: { statusCode: status },
      responseTime: tookMs,
      msg: hasFailed ? 'request errored' : 'request completed',
    }),
  );
  write(
    'nginx',
    replica,
    () =>
      `10.0.${random(256)}.${random(256)} - - [05/Jan/2027:${time.slice(11, 19)} +0000] "${method} ${path} HTTP/1.1" ${status} 24 "-" "${agents[random(agents.length)]}" ${(tookMs / 1000).toFixed(3)} 10.1.0.${replica}:8080 ${id}`,
  );
}

function seededRandom(): (below: number) => number {
  let state = 1;
  return (below) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * below);
  };
}
