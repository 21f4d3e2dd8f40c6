/** Masks the secrets of a pasted configuration before a tool reads it, so that no result, error or run repeats one. */
import { maskCredentials } from '../../kernel/credentials/mask.ts';
import { isCredentialName, mayNameSection } from '../../kernel/credentials/names.ts';
import { SecretDetector } from '../../kernel/credentials/secret-detector.ts';
import { SECRET_MASK } from '../../kernel/credentials/secret-mask.ts';
import { isSection } from '../schemas/flatten-settings.ts';

/** A setting loses nothing if it is masked needlessly, so these names count too. */
const detector = new SecretDetector(['*pass', '*auth', '*jaas*', '*encrypt', '*digest', '*license', 'user']);
/** Flags and small numbers, such as `fencing_tokens=false`, are no secrets under any name. */
const TRIVIAL = /^(?:true|false|on|off|yes|no|none|\d{0,3})$/i;
/** A name inside a command line, a connection string or an embedded file. */
const EMBEDDED_NAME = /(?<![\w./@-])([\w.-]+)["']?(?:[ \t]*=[ \t]*|:?[ \t]+|(?<=["']):)/g;
const VALUE_END = /\n|\s--|&\w+=|$/;
const DEPTH_MAX = 16;

export function maskSettings(args: unknown): unknown {
  return isSection(args) && args.settings !== undefined ? { ...args, settings: mask(args.settings, []) } : args;
}

function mask(value: unknown, path: readonly string[]): unknown {
  if (value === null || value === undefined || path.length > DEPTH_MAX) return value;
  if (Array.isArray(value)) return value.map((item, index) => mask(item, [...path, flagOf(value[index - 1], item)]));
  if (isSection(value)) {
    const nameOf = (key: string): string => (key === 'value' && typeof value.name === 'string' ? value.name : key);
    return Object.fromEntries(Object.entries(value).map(([key, child]) => [key, mask(child, [...path, nameOf(key)])]));
  }
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  if (TRIVIAL.test(text)) return value;
  const name = path
    .filter((key) => key !== '')
    .slice(-2)
    .join('.');
  const isBelowSecret = path.some((key) => isCredentialName(key) && !mayNameSection(key));
  if (isBelowSecret || detector.isSecretName(name) === true || detector.secretsOf('', text).includes(text))
    return SECRET_MASK;
  return typeof value === 'string' ? maskEmbedded(maskCredentials(value)) : value;
}

/** In a list of arguments, a flag names the next item. */
function flagOf(previous: unknown, item: unknown): string {
  const isValue = typeof item !== 'string' || !item.startsWith('--');
  return isValue && typeof previous === 'string' && /^--[\w-]+$/.test(previous) ? previous : '';
}

function maskEmbedded(text: string): string {
  let masked = '';
  let end = 0;
  for (const { 0: prefix, 1: name = '', index } of text.matchAll(EMBEDDED_NAME)) {
    const start = index + prefix.length;
    if (index < end || text.startsWith('--', start) || detector.isSecretName(name) !== true) continue;
    masked += text.slice(end, start) + SECRET_MASK;
    end = start + text.slice(start).search(VALUE_END);
  }
  return masked + text.slice(end);
}
