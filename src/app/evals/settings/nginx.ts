/**
 * NGINX, whose settings are what stands in a location beside `proxy_pass`.
 */
import { type ReadSettings, withoutFences } from './program.ts';
import { type Addresses, type ProxyKind, proxyProgram } from './proxy.ts';

const SERVERS = 5;
/** Where the settings belong, in the file that comes with a question. */
export const NGINX_PLACE = '# settings';
export const NGINX_FILE = 'nginx.conf';

/** `proxy_read_timeout 1s;`, the head or the end of a block, or a last line without its semicolon. */
const STATEMENT = /([a-z_]\w*)((?:\s+(?:"[^"]*"|'[^']*'|[^\s;{}"']+))*)\s*([;{]|$)|\}/g;
/** These say where requests go or what is stored, which is not asked. */
const GIVEN = /^proxy_(?:pass|bind|store|temp_path|cache_path|ssl)/;

const NGINX_PROXY: ProxyKind = {
  title: 'nginx',
  command: 'nginx',
  fileName: NGINX_FILE,
  serverCount: SERVERS,
  read: (text) => {
    const { settings, ignored } = directivesIn(withoutFences(text));
    return settings === '' ? { refusal: 'there is no directive that begins with proxy_' } : { settings, ignored };
  },
  file: nginxFile,
  checkArguments: (file, folder) => ['-t', '-q', '-p', folder, '-e', 'error.log', '-c', file],
  runArguments: (file, folder) => [
    '-p',
    folder,
    '-e',
    'error.log',
    '-c',
    file,
    '-g',
    'daemon off; master_process off;',
  ],
  objection: /\[emerg\] (.*?)(?: in \S+)?$/m,
};

export const NGINX = proxyProgram(NGINX_PROXY);

/**
 * The directives about proxying, from a fragment or from a whole file, where they may stand outside of the location and
 * once more in it: the innermost counts, and comes last.
 */
function directivesIn(text: string): ReadSettings {
  const isFile = text.includes('{');
  const kept = new Map<string, string>();
  const ignored = new Set<string>();
  for (const [all, name = '', words = '', end] of text.replaceAll(/#.*$/gm, '').matchAll(STATEMENT)) {
    if (all === '}' || end === '{') continue;
    if (name.startsWith('proxy_') && !GIVEN.test(name))
      // Twice in one place is for the program to refuse.
      kept.set(isFile ? name : `${name} ${kept.size}`, `${name}${words}${end}`);
    else if (!nginxFile('', AGENTS).includes(`${name}${words};`)) ignored.add(`${name}${words}`);
  }
  return { settings: [...kept.values()].join('\n'), ignored: [...ignored] };
}

/** In the file that comes with a question. */
const AGENTS: Addresses = {
  listen: '127.0.0.1:8080',
  servers: Array.from({ length: SERVERS }, (_, index) => `127.0.0.1:${9001 + index}`),
};

export function nginxQuestionFile(): string {
  return nginxFile(NGINX_PLACE, AGENTS);
}

function nginxFile(settings: string, { listen, servers }: Addresses): string {
  const folders = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path ${name};`);
  return `worker_processes 1;
pid nginx.pid;
events {}
http {
  access_log off;
  ${folders.join('\n  ')}
  upstream orders {
    ${servers.map((server) => `server ${server};`).join('\n    ')}
  }
  server {
    listen ${listen};
    location / {
      proxy_pass http://orders;
      ${settings.replaceAll('\n', '\n      ')}
    }
  }
}
`;
}
