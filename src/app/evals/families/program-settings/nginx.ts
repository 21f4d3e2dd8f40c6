/**
 * NGINX before servers that hang or are overloaded. It sends a POST again only where it is told that this does no harm,
 * and it looks at the time only between attempts.
 */
import type { Prng } from '../../../../kernel/prng.ts';
import { NGINX_FILE, NGINX_PLACE, nginxQuestionFile } from '../../settings/nginx.ts';
import { type AskedSettings, draw, wish } from './asked-settings.ts';

const SEARCH = { call: 'POST' };

export function askForNginx(random: Prng): AskedSettings {
  const attempts = draw(3, 4, 1, random);
  const slowMs = draw(250, 400, 50, random);
  const attemptMs = slowMs + 150;
  const someMs = (attempts - 1) * attemptMs + 100;
  const allMs = attempts * attemptMs + 100;
  return {
    program: 'nginx',
    introduction:
      `${NGINX_FILE} is the configuration of NGINX 1.22 before five servers that answer searches, which are sent with POST and change nothing. Give config, the directives that ` +
      `belong in the place of “${NGINX_PLACE}”, with which all of this is true:`,
    wishes: [
      wish(
        `If ${attempts - 1} servers hang, which accept a search and never answer, it is answered all the same, within ${someMs} ms.`,
        { ...SEARCH, fails_with: 'silence', failures: attempts - 1 },
        { succeeds: true, ended_after_ms_max: someMs },
      ),
      wish(
        `A search that takes ${slowMs} ms is answered, and sent only once.`,
        { ...SEARCH, answer_ms: slowMs },
        { succeeds: true, attempts_max: 1 },
      ),
      wish(
        `If all servers hang, ${attempts} of them get the search at most, and the client gets an error within ${allMs} ms.`,
        { ...SEARCH, fails_with: 'silence' },
        { attempts_max: attempts, ended_after_ms_max: allMs },
      ),
      wish(
        `If ${attempts - 1} servers answer 503, the search is answered by another.`,
        { ...SEARCH, fails_with: '503', failures: attempts - 1 },
        { succeeds: true },
      ),
      wish(
        'A search that a server answers with 500 would fail everywhere, and is not sent again.',
        { ...SEARCH, fails_with: '500' },
        { attempts_max: 1 },
      ),
      wish(
        `If ${attempts - 1} servers are down and refuse connections, the search is answered by another.`,
        { ...SEARCH, fails_with: 'refusal', failures: attempts - 1 },
        { succeeds: true },
      ),
    ],
    config: `proxy_next_upstream error timeout http_503 non_idempotent;\nproxy_next_upstream_tries ${attempts};\nproxy_read_timeout ${attemptMs}ms;\n`,
    target: 'nginx',
    input: {
      operation: 'POST /search',
      idempotent: true,
      retry_on: ['unavailable', 'timeout'],
      max_attempts: attempts,
      attempt_timeout_ms: attemptMs,
    },
    files: { [NGINX_FILE]: nginxQuestionFile() },
  };
}
