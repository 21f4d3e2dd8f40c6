/** NGINX as a program under test. Its settings are the directives next to `proxy_pass` in a location. */
import { type ParsedSettings, withoutFences } from './program.ts';
import { type Addresses, type ProxyKind, proxyProgram } from './proxy.ts';

const SERVERS = 5;
/** Marks the position of the settings in the question's configuration file. */
export const NGINX_PLACEHOLDER = '# settings';
export const NGINX_FILE = 'nginx.conf';

/**
 * Matches a directive such as `proxy_read_timeout 1s;`, the start or end of a block, or a final directive without a
 * semicolon.
 */
const STATEMENT = /([a-z_]\w*)((?:\s+(?:"[^"]*"|'[^']*'|[^\s;{}"']+))*)\s*([;{]|$)|\}/g;
/** Routing and storage directives, which the question fixes. */
const FIXED_DIRECTIVES = /^proxy_(?:pass|bind|store|temp_path|cache_path|ssl)/;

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
  errorPattern: /\[emerg\] (.*?)(?: in \S+)?$/m,
};

export const NGINX = proxyProgram(NGINX_PROXY);

/**
 * Extracts the proxy directives from a fragment or a complete file. In a file, a directive may appear both outside and
 * inside the location; the innermost comes last and wins.
 */
function directivesIn(text: string): ParsedSettings {
  const isFile = text.includes('{');
  const kept = new Map<string, string>();
  const ignored = new Set<string>();
  for (const [all, name = '', words = '', end] of text.replaceAll(/#.*$/gm, '').matchAll(STATEMENT)) {
    if (all === '}' || end === '{') continue;
    if (name.startsWith('proxy_') && !FIXED_DIRECTIVES.test(name))
      // Keep duplicates in a fragment, so that NGINX rejects them.
      kept.set(isFile ? name : `${name} ${kept.size}`, `${name}${words}${end}`);
    else if (!nginxFile('', QUESTION_ADDRESSES).includes(`${name}${words};`)) ignored.add(`${name}${words}`);
  }
  return { settings: [...kept.values()].join('\n'), ignored: [...ignored] };
}

/** The addresses in the question's configuration file. */
const QUESTION_ADDRESSES: Addresses = {
  listen: '127.0.0.1:8080',
  servers: Array.from({ length: SERVERS }, (_, index) => `127.0.0.1:${9001 + index}`),
};

export function nginxQuestionFile(): string {
  return nginxFile(NGINX_PLACEHOLDER, QUESTION_ADDRESSES);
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
