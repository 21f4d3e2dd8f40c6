/** Decides from a name whether its value is a credential. The name may be a key, a header, a flag or a variable. */

/** A name that ends with one of these labels a credential. These are sources of case-insensitive patterns. */
export const CREDENTIAL_WORDS = [
  'pass(?:word|wd|phrase|code)(?:s|[_-]?(?:confirm(?:ation)?|hash))?',
  '(?:require|store|key|bind|db|ssh)pass',
  '(?:master|primary)auth',
  // A percent-encoded character before a word may end with a letter.
  '(?<!(?<!%\\d)[a-z])(?:pwd|pw|pass|sig|auth|jwt)',
  'secret(?:s|[_-]?(?:string|value))?',
  'tokens?',
  'credentials?',
  'cookies?',
  // The session cookies of common frameworks. A plain session id may be that of ZooKeeper or Kafka.
  'jsessionid|phpsessid|connect\\.sid|net_sessionid|x[_-]session[_-]id',
  'authorization',
  'signature',
  'user[_.-]info',
  '(?:api|app|access|account|auth|client|secret|private|signing|encryption|license|master|shared|subscription|session|functions)[_ .-]?key(?:s|-data)?',
].join('|');

/** These words also occur in sentences, as in `invalid token: expired`, and name things that are not secret. */
export const AMBIGUOUS_WORD = /^(?:pass|pw|sig|auth|jwt|secret|token|credentials?|cookie|authorization|signature)$/i;

const CREDENTIAL_NAME = new RegExp(`(?:${CREDENTIAL_WORDS})\\d*$`, 'i');
/** In a variable, a setting or a request, a name that contains one of these may hold a secret too. */
const POSSIBLE_NAME =
  /SECRET|TOKEN|PASSW|PASS_?(?:PHRASE|CODE)|CREDENTIAL|[CX]SRF|(?<!VAL)KEYS?(?:_|\d*$)|._PWD|SESS(?:ION)?_?ID|^(?:X_)?SESSION$|CARD_?NUMBER|(?:^|_)(?:PASS|PW|PAT|PIN|T?OTP|CV[CV]|AUTH|AUTHORIZATION|BEARER|JWT|SALT|PEPPER|COOKIE|SIG|SIGNATURE|PRIVATE)\d*(?:_|$)/;
const PUBLIC_NAME =
  /_(?:FILE|PATH|DIR|SOCK|HOST|DOMAIN|PORT|NAME|PREFIX|HEADER|TYPE|METHOD|TTL|MS|SECONDS|EXPIRY|ALGORITHM)$|^GIT_CONFIG_KEY_|IDEMPOTENCY_KEY$|^NEXT_ACTION$/;

/** A member with such a name describes a credential, as `auth.method` and `token.error` do. */
const DESCRIPTIVE_NAME =
  /(?:^|_)(?:TYPE|KIND|METHOD|MECHANISM|SCHEME|PROVIDER|ALGORITHM|NAME|NAMESPACE|USER|USERNAME|ROLE|ID|ERROR|REASON|MESSAGE|STATUS|RESULT|COUNT|MS|SECONDS|TTL)$/;

/** Prometheus and Loki replace the dots of a name with underscores. Most other `password_…` and `token_…` are settings. */
const FLATTENED_NAME = /(?:^|_)(?:(?:CREDENTIAL|SECRET)S?_|PASSWORDS?_(?:NEW|OLD|CURRENT|\d+)$)/;
const METADATA_NAME =
  /_(?:VERSION|SOURCE|STORE|BACKEND|ENGINE|REF|MODE|STATE|TOTAL|SIZE|LENGTH|AGE|AT|TIME|TIMEOUT|INTERVAL)$/;

/** Whether the name is that of a secret member with underscores for dots, as `credentials_db` is. */
export function isFlattenedSecretName(name: string): boolean {
  const constant = name.toUpperCase().replaceAll('.', '_');
  return FLATTENED_NAME.test(constant) && !DESCRIPTIVE_NAME.test(constant) && !METADATA_NAME.test(constant);
}

/** Below other names, a number may be a fencing token, a position on a ring, a signal or a count. */
export function hasSecretNumbers(name: string): boolean {
  return /(?:secrets?|credentials?|passwords?|keys|(?:access|refresh|auth|api|bearer)[_.-]?token)$/i.test(name);
}

/** Whether the name ends with a word that labels a credential. */
export function isCredentialName(name: string): boolean {
  return CREDENTIAL_NAME.test(name);
}

/** A service or a section of settings may have such a name too. */
export function mayNameSection(name: string): boolean {
  return /(?:auth|authorization|jwt|tokens?)$/i.test(name);
}

export function isDescriptiveName(name: string): boolean {
  return DESCRIPTIVE_NAME.test(constantCase(name));
}

/** Undefined if the name says nothing about its value. */
export function isSecretName(name: string): boolean | undefined {
  const constant = constantCase(name);
  if (PUBLIC_NAME.test(constant) || name === 'PWD') return false;
  return POSSIBLE_NAME.test(constant) || CREDENTIAL_NAME.test(constant) || undefined;
}

export function constantCase(name: string): string {
  return name.replaceAll(/(?<=[a-z])(?=[A-Z])|[^\p{L}\d]+/gu, '_').toUpperCase();
}
