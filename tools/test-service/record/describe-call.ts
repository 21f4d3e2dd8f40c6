/** Shows a stub call to the person who records, so that they can follow a link or type a code. */

import { textOf } from '../../../src/engines/services/execution/clients/save.ts';
import { visibleText } from '../../../src/engines/services/model/html.ts';
import { isObject } from '../../../src/engines/services/model/success.ts';
import type { Row } from '../../../src/kernel/services/testbed.ts';

const LINK = /https?:\/\/[^\s"'<>]*[^\s"'<>.,;:!?)\]]/g;
const LOCAL_ORIGIN = /^https?:\/\/(?:localhost|127\.0\.0\.1|\[::1\])(?::\d+)?(?![\w.-])/;
const LENGTH_MAX = { mail: 2_000, call: 300 };

/** A local link gets `origin`, because any other address would bypass the recorder. */
export function describeCall({ stub = null, method = null, path = null, body = null }: Row, origin: string): string[] {
  const relocate = (text: string): string => text.replace(LINK, (link) => link.replace(LOCAL_ORIGIN, origin));
  const mail = method === 'MAIL' && isObject(body) ? body : undefined;
  const title = mail
    ? `Mail to ${textOf(mail.to ?? '')}: ${textOf(mail.subject ?? '')}`
    : `Call to ${textOf(stub)}: ${textOf(method)} ${textOf(path)}`;
  const content = mail
    ? textOf(mail.text ?? visibleText(textOf(mail.html ?? '')))
    : textOf(body ?? '').replaceAll(/\s+/g, ' ');
  const whole = relocate(content.trim());
  const limit = mail ? LENGTH_MAX.mail : LENGTH_MAX.call;
  const shown = whole.length > limit ? `${whole.slice(0, limit).replace(/\S*$/, '')}…` : whole;
  const links = (relocate(textOf(body)).replaceAll('&amp;', '&').match(LINK) ?? []).filter(
    (link) => link.startsWith(origin) && !shown.includes(link),
  );
  return [
    title,
    ...[...shown.split(/\r?\n/), ...new Set(links)].flatMap((line) => (line.trim() === '' ? [] : `  ${line}`)),
  ];
}
