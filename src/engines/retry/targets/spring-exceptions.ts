/** The exceptions that Spring's RestClient and RestTemplate throw for each kind of error. */
import type { ErrorNames } from './error-names.ts';

const CLIENT = 'org.springframework.web.client';

export const SPRING_CAVEATS: readonly string[] = [
  'Only the listed exceptions of RestClient and RestTemplate are retried: for Feign, WebClient or other code, list the exceptions that it throws.',
];

/** Binary class names, with `$` before nested classes. All failures without a response share one exception. */
export const SPRING_EXCEPTIONS: ErrorNames = {
  connect_failure: [`${CLIENT}.ResourceAccessException`],
  unavailable: [`${CLIENT}.HttpServerErrorException$ServiceUnavailable`],
  timeout: [`${CLIENT}.ResourceAccessException`],
  connection_reset: [`${CLIENT}.ResourceAccessException`],
  rate_limited: [`${CLIENT}.HttpClientErrorException$TooManyRequests`],
  server_error: [
    `${CLIENT}.HttpServerErrorException$InternalServerError`,
    `${CLIENT}.HttpServerErrorException$BadGateway`,
    `${CLIENT}.HttpServerErrorException$GatewayTimeout`,
  ],
  conflict: ['org.springframework.dao.PessimisticLockingFailureException'],
};
