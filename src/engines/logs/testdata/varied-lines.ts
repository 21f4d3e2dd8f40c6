/** Generates lines in many layouts. A few of each have a value that changes their row, or that only resembles one. */
import type { Prng } from '../../../kernel/prng.ts';

export function createLineWriters(random: Prng): Record<string, () => string> {
  const rare = <Value>(usual: Value, ...others: Value[]): Value => (random.nextInt(25) > 0 ? usual : (others[random.nextInt(others.length)] as Value));
  const word = (letters: string, length: number): string => Array.from({ length }, () => letters[random.nextInt(letters.length)]).join('');
  const hex = (length: number): string => word('0123456789abcdef', length);
  const name = (values: number): string => String(1000 + 7919 * random.nextInt(values)).replaceAll(/\d/g, (digit) => 'bcghjkmqvw'.charAt(Number(digit)));
  // The year changes during a long log.
  let ms = Date.UTC(2026, 11, 31, 23, 30);
  const iso = (): string => {
    ms += rare(random.nextInt(900), 0, -300, 400_000);
    return new Date(ms).toISOString();
  };
  const time = (): string => rare(iso(), iso().replace(/\.\d+/, ''), iso().replace('Z', '+00:00'), iso().replace(/:\d\d\./, ':61.'));
  const month = (): string => new Date(ms).toUTCString().slice(8, 11);
  const status = (): string => rare('200', '404', '503', '0', '999');
  const took = (): string => `${random.nextInt(900)}${rare(`.${random.nextInt(99)}`, '')}${rare('ms', 's', 'us', 'µs', '', 'm30s')}`;
  const trace = (): string => rare(hex(32), '0'.repeat(32), '-', hex(16), '1b');
  const uuid = (): string => rare([8, 4, 4, 4, 12].map(hex).join('-'), '00000000-0000-0000-0000-000000000000');
  const path = (): string => `/api/${rare('v1', 'v2', '77')}/items/${rare(String(random.nextInt(999)), 'v3', 'export', hex(6))}`;
  const id = (): string => `${rare('cus', 'ghp')}_${word('abcdefXYZmnop0123', 20)}`;
  const level = (): string => rare('INFO', 'WARN', 'ERROR');
  const client = (): string => rare(`10.${random.nextInt(256)}.${random.nextInt(256)}.7`, `fe80::${hex(3)}`);
  const text = (): string =>
    `${time()} ${level()} [${random.nextInt(20_000)}] ${rare(`GET ${path()} ${status()} ${took()} trace_id=${trace()}`, `opened a session of ${name(200)} for ${id()}`, `retry took ${took()}`, `login password=hunter${name(90)}`, `started version 1.${random.nextInt(3)}`, `moved to ${time()}`)}`;
  const json = (): string =>
    JSON.stringify({ level: rare(30, 40, 50), time: Date.parse(iso()), hostname: `api-${rare(1, 2)}`, req: { id: uuid(), method: 'GET', url: path() }, res: { statusCode: Number(status()) }, responseTime: random.nextInt(500), msg: 'request completed' });
  const nginx = (): string => {
    const now = iso();
    return `${client()} - - [${now.slice(8, 10)}/${month()}/${now.slice(0, 4)}:${now.slice(11, 19)} +0000] "GET ${path()} HTTP/1.1" ${status()} ${random.nextInt(5000)} "-" "${name(4)}/2.${random.nextInt(9)}" 0.${100 + random.nextInt(800)} 10.1.0.3:8080 ${trace()}`;
  };
  const collected = (line: string): string => `${new Date(ms + rare(2, 200_000)).toISOString().slice(0, -1)}${word('0123456789', rare(6, 5, 3))}Z`.concat(' ', line);
  const trail = (): string => rare('', '\njava.io.IOException: closed\n\tat a.B.c(B.java:12)', '\n');
  return {
    text: () => text() + trail(),
    names: () => `${time()} ${level()} session opened for ${name(300)} after ${took()}`,
    json,
    nginx,
    logfmt: () => `time=${time()} level=${level()} msg="handled" service=cart${rare(1, 2)} request_id=${trace()} path=${path()} status=${status()} duration=${took()}`,
    structlog: () => `{"event": "charged", "customer": "${id()}", "level": "${level()}", "timestamp": "${time()}"}`,
    compose: () => `web-${random.nextInt(3)}  | ${rare(text, json)()}`,
    cri: () => collected(`stdout ${rare('F', 'F', 'P')} ${[text, json, nginx, () => `served ${path()} in ${took()}`][random.nextInt(4)]?.()}`),
    kubectl: () => collected(rare(json, text)()),
    syslog: () => {
      const now = iso();
      return `<${rare(134, 131)}>${month()} ${now.slice(8, 10)} ${now.slice(11, 19)} node${rare(1, 2)} shop[${random.nextInt(999)}]: took ${took()} for ${uuid()}`;
    },
    klog: () => {
      const now = iso();
      return `${rare('I', 'E')}${now.slice(5, 7)}${now.slice(8, 10)} ${now.slice(11, 23)}000       1 sync.go:${random.nextInt(99)}] synced [${trace()}]`;
    },
    etcd: () => `${iso().replace('T', ' ').slice(0, -1)} ${rare(`W | etcdserver: read-only range request "key" with result "size:5" took too long (${took()}) to execute`, `I | raft.node: 5e08192144a40347 elected leader d5704909f6826ae6 at term ${random.nextInt(9)}`)}`,
  };
}
