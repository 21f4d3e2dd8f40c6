/**
 * Masks the credentials in text. All tools use these rules. A line of JSON stays valid JSON, also if it embeds further JSON
 * as a string, and the number of lines stays the same. A secret that has no label, position or known format looks like an
 * id, and stays visible.
 */
import { maskLabeledValues } from './labeled-values.ts';
import { CREDENTIAL_WORDS } from './names.ts';
import { maskAddresses, maskCommands, POSITION_HINT } from './positions.ts';
import { maskKeyLines, maskPrivateKeys } from './private-keys.ts';
import { maskRedisCommands } from './redis-commands.ts';
import { COMMAND_FIELD_HINT, maskCommandFields } from './redis-fields.ts';
import { SECRET_MASK } from './secret-mask.ts';
import { replaceTokens } from './tokens.ts';
import { maskUrlParameters, URL_PARAMETER_HINT } from './url-parameters.ts';

const LOOKAHEAD = 1_000;
const LABEL_HINT = new RegExp(`${CREDENTIAL_WORDS}|passw|_key|_salt|_pat\\b|setuser|\\\\nauth`, 'i');

const BOUND_PARAMETER = /("db\.query\.parameter\.[^"]{1,100}":)"(?:[^"\\]|\\.)*"/g;

/** For logs, the output of programs, and other text that quorate did not write. */
export function maskCredentials(text: string): string {
  return maskKeyLines(mask(text, false));
}

/**
 * For text in which a name such as `token` may belong to a model, to generated code or to a sentence of quorate. A labeled
 * value is masked only if it looks random.
 */
export function maskEvidentCredentials(text: string): string {
  return mask(text, true);
}

/** The attributes of a span as JSON. The name of the span may be the command whose arguments they hold. */
export function maskSpanAttributes(name: string, attributes: object): string {
  const text = JSON.stringify(attributes);
  // A bound parameter has only a number, so the statement says whether it may be a secret.
  const bound = LABEL_HINT.test(text) ? text.replace(BOUND_PARAMETER, `$1"${SECRET_MASK}"`) : text;
  return maskCommandFields(maskCredentials(bound), false, name);
}

/** The start of a text, with `…` if it is cut. It is masked first, because a cut could hide the form of a credential. */
export function maskedStart(text: string, lengthMax: number): string {
  const masked = maskCredentials(text.slice(0, lengthMax + LOOKAHEAD));
  return masked.length <= lengthMax && text.length <= lengthMax + LOOKAHEAD ? masked : `${masked.slice(0, lengthMax)}…`;
}

function mask(text: string, isStrict: boolean): string {
  let masked = replaceTokens(text.includes('-----BEGIN ') ? maskPrivateKeys(text) : text, SECRET_MASK);
  const hasLabel = LABEL_HINT.test(masked);
  if (hasLabel || POSITION_HINT.test(masked)) masked = maskCommands(maskAddresses(masked), isStrict);
  if (URL_PARAMETER_HINT.test(masked)) masked = maskUrlParameters(masked, isStrict);
  if (hasLabel) masked = maskLabeledValues(maskRedisCommands(masked, isStrict), isStrict);
  // This rule comes last, because a `key` field that it masks may name another secret.
  return maskCommandFields(masked, isStrict);
}

/** Whether this part of a text, which ends at spaces or quotes, may be a credential or the label of one. */
export function mayBeCredential(part: string): boolean {
  return LABEL_HINT.test(part) || POSITION_HINT.test(part) || maskKeyLines(replaceTokens(part, '')) !== part;
}

/** Whether text with these words may have a credential, whatever its numbers are. */
export function mayHaveCredential(text: string): boolean {
  // The shape of a log line omits a name that follows a percent-encoded character, because it has a digit.
  if (/%[a-z]{0,20}\d/i.test(text)) return true;
  if (LABEL_HINT.test(text) || POSITION_HINT.test(text) || URL_PARAMETER_HINT.test(text)) return true;
  if (COMMAND_FIELD_HINT.test(text)) return true;
  // Without a label or a position, a credential is a token or a key, and never a short word.
  return !/^[a-z -]{0,12}$/.test(text) && maskCredentials(text) !== text;
}
