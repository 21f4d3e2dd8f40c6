/** Names in settings, made of what the caller calls the operation. */

const PLACEHOLDER = 'operation';

/** Kubernetes allows lower-case letters, digits and dashes, 63 in all. */
export function resourceName(name: string): string {
  const plain = name.toLowerCase().replaceAll(/[^a-z0-9]+/g, '-');
  return plain.slice(0, 50).replaceAll(/^-+|-+$/g, '') || PLACEHOLDER;
}

/** Labels of a domain name, the last of them no number. */
export const HOST =
  /^(?=.{1,253}$)(?:[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?\.)*(?!\d+$)[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?$/;

export interface SubjectName {
  readonly subject: string;
  /** Says what to replace, where the operation is not called like a `kind`. */
  readonly notes: readonly string[];
}

/** `POST /payments` is no host and no function: a valid name stands in, and the caller is told. */
export function subjectName(name: string, accepted: RegExp, kind: string): SubjectName {
  if (accepted.test(name) && name !== PLACEHOLDER) return { subject: name, notes: [] };
  const subject = resourceName(name);
  return { subject, notes: [`Replace ${subject} with the name of the ${kind}, or give that as operation.`] };
}
