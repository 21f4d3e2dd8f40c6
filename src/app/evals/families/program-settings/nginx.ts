/**
 * NGINX in front of servers that hang or are overloaded. It retries a POST only if `non_idempotent` is set, and checks
 * the overall timeout only between attempts.
 */
import type { Prng } from '../../../../kernel/prng.ts';
import { NGINX_FILE, NGINX_PLACEHOLDER, nginxQuestionFile } from '../../settings/nginx.ts';
import { randomInRange, requirement, type SettingsTask } from './settings-task.ts';

const SEARCH = { call: 'POST' };

export function nginxTask(rng: Prng): SettingsTask {
  const attempts = randomInRange(3, 4, 1, rng);
  const slowMs = randomInRange(250, 400, 50, rng);
  const attemptMs = slowMs + 150;
  const successLimitMs = (attempts - 1) * attemptMs + 100;
  const deadlineLimitMs = attempts * attemptMs + 100;
  return {
    program: 'nginx',
    introduction:
      `${NGINX_FILE} is the configuration of NGINX 1.22 before five servers that answer searches, which are sent with POST and change nothing. Give config, the directives that ` +
      `belong in the place of “${NGINX_PLACEHOLDER}”, with which all of this is true:`,
    wishes: [
      requirement(
        `If ${attempts - 1} servers hang, which accept a search and never answer, it is answered all the same, within ${successLimitMs} ms.`,
        { ...SEARCH, fails_with: 'silence', failures: attempts - 1 },
        { succeeds: true, ended_after_ms_max: successLimitMs },
      ),
      requirement(
        `A search that takes ${slowMs} ms is answered, and sent only once.`,
        { ...SEARCH, answer_ms: slowMs },
        { succeeds: true, attempts_max: 1 },
      ),
      requirement(
        `If all servers hang, ${attempts} of them get the search at most, and the client gets an error within ${deadlineLimitMs} ms.`,
        { ...SEARCH, fails_with: 'silence' },
        { attempts_max: attempts, ended_after_ms_max: deadlineLimitMs },
      ),
      requirement(
        `If ${attempts - 1} servers answer 503, the search is answered by another.`,
        { ...SEARCH, fails_with: '503', failures: attempts - 1 },
        { succeeds: true },
      ),
      requirement(
        'A search that a server answers with 500 would fail everywhere, and is not sent again.',
        { ...SEARCH, fails_with: '500' },
        { attempts_max: 1 },
      ),
      requirement(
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
