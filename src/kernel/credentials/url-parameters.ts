/** Masks the session ids, keys and signatures whose names mark a credential only in a URL, such as `?key=` and `;sid=`. */
import { SECRET_MASK } from './secret-mask.ts';
import { looksRandom } from './tokens.ts';
import { NO_SECRET, QUOTE } from './values.ts';

const SECRET_NAMES =
  'key|sid|sess|[a-z0-9_.-]{0,40}sess(?:ion)?[_-]?id(?!le)[a-z0-9_.-]{0,40}|(?:[a-z_]{0,30}_)?session|hmac|otp|saml(?:response|art)|(?:client_)?assertion|code_verifier|hdn(?:ts|ea|tl)';
/** These also name a country code or a support ticket, so the value must look random. */
const POSSIBLE_NAMES = 'code|ticket|appid|hash';
/** A query may be escaped for HTML, JSON or another URL. OpenTelemetry's `url.query` has no question mark. */
const START = String.raw`(?:[?&#]|&amp;|\\u0026|%3F|%26|\/[^\s;"]{0,200};|(?:query|query_?string|args)(?:${QUOTE})?[=:] ?(?:${QUOTE})?)`;
const NAME = `(?:${SECRET_NAMES}|${POSSIBLE_NAMES})`;
const PARAMETER = new RegExp(String.raw`(=|%3D)(?<=${START}(${NAME})\1)((?:[^\s"'\\&;#?<>,)\]}%]|%(?!26))+)`, 'gi');
/** A server may log the parsed query: `"query":{"key":"…"}`. */
const PARSED = new RegExp(
  String.raw`(?<!\\)(${QUOTE}: ?\[?${QUOTE})(?<=query(?:${QUOTE}: ?\{(?:[^{}]{0,500},)? ?${QUOTE}|\.)(${NAME})\1)([\w.~+/=:%-]+)`,
  'gi',
);
const POSSIBLE_NAME = new RegExp(`^(?:${POSSIBLE_NAMES})$`, 'i');
/** The key of a cache or an object, such as `user:42`. */
const STORAGE_KEY = /^\/?[a-z_-]+(?::|\/|%3A|%2F)/i;

/** The shape of a log line omits a name that follows an escape, so any escaped query counts. */
export const URL_PARAMETER_HINT = new RegExp(
  String.raw`[?&#;]${NAME}=|\\u0026|%3D|(?:query|args)[^{}]{0,12}(?:\{[^{}]{0,500})?\b${NAME}\b`,
  'i',
);

/** With `isStrict`, only a random value is masked. */
export function maskUrlParameters(text: string, isStrict: boolean): string {
  const replace = (whole: string, separator: string, name: string, value: string): string => {
    const isWeak = isStrict || POSSIBLE_NAME.test(name) || (name.toLowerCase() === 'key' && STORAGE_KEY.test(value));
    return NO_SECRET.test(value) || (isWeak && !looksRandom(value)) ? whole : separator + SECRET_MASK;
  };
  return text.replace(PARAMETER, replace).replace(PARSED, replace);
}
