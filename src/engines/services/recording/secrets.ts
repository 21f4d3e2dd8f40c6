/**
 * Removes the passwords, keys and cookies that no response has issued from a recording. A placeholder replaces a secret
 * if the replay behaves the same with it, as with the password of an account that the recording creates.
 */
import { Counter } from '../counter.ts';
import type { ClientRequest } from '../plans/service-plan.ts';
import type { Entry, Replay } from './replay.ts';
import { type Field, rewriteFields } from './request-fields.ts';
import { type Step, shapeOf } from './step.ts';

const PASSWORD_NAME = /passw|passphrase|(?:^|[_-])(?:pass|pwd?)$/i;
const SECRET_NAME =
  /secret|token|credential|signature|auth(?!or(?!iz))|jwt|[cx]srf|session$|(?:api|access|private|admin|license).?key|^x-(?!idem).*key$|card.?number|^(?:otp|pin|cv[cv]|sig)$/i;
const SECRET_VALUE = /^(?:[sr]k_|whsec_|gh[pousr]_|github_pat_|xox\w-|AKIA|eyJ)\S{8}/;
/** A shorter value may be ordinary data in another field. */
const DISTINCTIVE_LENGTH_MIN = 8;

export interface Secret {
  /** The environment variable from which a saved test reads it. */
  readonly name: string;
  /** As in a request, where `$$` is a dollar sign. */
  readonly text: string;
  readonly field: Field;
}

/** `isPublic` recognizes the values that the test file already contains. */
export function findSecrets(requests: readonly ClientRequest[], isPublic: (text: string) => boolean): Secret[] {
  const secrets = new Map<string, Secret>();
  const names = new Counter();
  const collect = (field: Field): undefined => {
    const text = field.value;
    if (!isSecret(field) || secrets.has(text) || isPublic(text)) return;
    const base = `SECRET_${field.name.toUpperCase().replaceAll(/\W/g, '_')}`;
    secrets.set(text, { name: `${base}_${names.add(base)}`, text, field });
  };
  for (const request of requests) if ('method' in request) rewriteFields(request, collect);
  return [...secrets.values()];
}

/** The returned steps refer to the `required` secrets as variables. */
export async function removeSecrets(
  original: readonly Step[],
  secrets: readonly Secret[],
  replay: (entries: readonly Entry[]) => Promise<Replay>,
): Promise<{ readonly steps: readonly Step[]; readonly required: readonly Secret[] }> {
  const groups = [
    secrets.filter(({ field }) => field.place !== 'cookie' && PASSWORD_NAME.test(field.name)),
    secrets.filter(({ field }) => field.place === 'cookie'),
  ];
  let [steps, required] = [original, secrets];
  for (const group of groups.filter(({ length }) => length > 0)) {
    const replaced = replaceSecrets(steps, group, (secret) => `Placeholder-${secrets.indexOf(secret) + 1}-qZ!`);
    const trial = await replay(replaced);
    if (trial.failures.length > 0 || trial.steps.map(shapeOf).join() !== steps.map(shapeOf).join()) continue;
    [steps, required] = [replaced, required.filter((secret) => !group.includes(secret))];
  }
  return { steps: replaceSecrets(steps, required, ({ name }) => `\${${name}}`), required };
}

function isSecret({ place, name, value, type }: Field): boolean {
  if (value === '' || type === 'number' || /\$[{A-Za-z_]/.test(value.replaceAll('$$', ''))) return false;
  if (SECRET_VALUE.test(value)) return true;
  if (place === 'path') return false;
  if (place === 'cookie' && value.length >= DISTINCTIVE_LENGTH_MIN) return true;
  return PASSWORD_NAME.test(name) || (SECRET_NAME.test(name) && !/type|name|method/i.test(name));
}

function replaceSecrets(
  steps: readonly Step[],
  secrets: readonly Secret[],
  textOf: (secret: Secret) => string,
): Step[] {
  const texts = new Map(secrets.map((secret) => [secret.text, textOf(secret)]));
  const replace = (field: Field): string | undefined =>
    isSecret(field) || (field.value.length >= DISTINCTIVE_LENGTH_MIN && /[^a-z]/.test(field.value))
      ? texts.get(field.value)
      : undefined;
  return steps.map((step) =>
    'method' in step.request ? { ...step, request: rewriteFields(step.request, replace) } : step,
  );
}
