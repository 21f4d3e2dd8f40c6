/** Extracts the settings that a pasted configuration has inside other names and values. */
import type { SettingValue, SettingValues } from '../../engines/protocols/settings.ts';
import { productById } from './catalog.ts';
import type { Entry } from './configuration.ts';

/** The path to the variables or flags of a container, as in `services.kafka1.environment.`. */
const CONTAINER = /^(?:.*\.)?(?:env|environment|extraEnvVars|extraArgs)\./;
const COMPOUND_NAME = /(?:options|opts|flags|args|command|uri|url|conf|config|configuration|string|extra)$/i;
const ASSIGNMENT = /^\s*(?:-D|--?)?([A-Za-z][\w.-]*)(?:\s*=\s*|:?\s+|,|$)(.*)/;

export function expandSettings(productId: string, given: SettingValues): SettingValues {
  const { configuration } = productById(productId);
  const settings = new Map<string, SettingValue>();
  for (const [path, text] of Object.entries(given)) {
    const parts = partsOf(path.replace(CONTAINER, ''), text, configuration?.lists).flatMap(([name, value]) =>
      Object.entries(configuration?.expand?.(name, String(value)) ?? { [name]: value }),
    );
    for (const [name, value] of parts) {
      // A second value gets a known prefix, so that reading a modeled setting reports the conflict.
      const free = [name, `config.${name}`].find((each) => String(settings.get(each) ?? value) === String(value));
      settings.set(free ?? `${settings.size}.${name}`, value);
    }
  }
  return Object.fromEntries(settings);
}

/** Splits an embedded file, a command line, the query of a URL or `a=1;b=2`. */
function partsOf(name: string, value: SettingValue, lists: readonly string[] = []): Entry[] {
  if (typeof value !== 'string') return [[name, value]];
  const text = unquote(value);
  const isFile = text.includes('\n');
  if (isFile && !/^[ \t]*[^\s#]/m.test(text)) return [];
  if (!COMPOUND_NAME.test(name) || !/[=\n]|(?:^|[\s,])-/.test(text)) return [[name, text]];
  const pieces = text.split(isFile ? /\n|\s(?=--)/ : /[;?&]|[\s,](?=-[-a-z])|\s(?=[\w.]+=)/i);
  const parts = pieces.flatMap((piece): Entry[] => {
    const [, key, rest = ''] = ASSIGNMENT.exec(piece.replace(/\s#.*|\\$/, '')) ?? [];
    if (key === undefined) return [];
    if (rest.trim() !== '') return [[key, unquote(rest)]];
    return piece.trim().startsWith('-') ? [[key, lists.includes(key) ? '' : true]] : [];
  });
  return parts.length === 0 ? [[name, text]] : joinLists(parts, lists);
}

/** Joins the lines of a repeated directive with commas, as a list in the settings is joined. */
function joinLists(parts: readonly Entry[], lists: readonly string[]): Entry[] {
  const lines = Map.groupBy(parts, ([key]) => key);
  return parts.map(([key, value]) => [
    key,
    lists.includes(key) ? (lines.get(key) ?? []).map(([, line]) => line).join() : value,
  ]);
}

function unquote(text: string): string {
  return text.trim().replace(/^(['"])([^'"]*)\1$/, '$2');
}
