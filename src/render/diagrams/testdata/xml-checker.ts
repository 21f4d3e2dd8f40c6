/**
 * Checks the subset of XML well-formedness that generated markup needs: nested tags, unique double-quoted attributes,
 * no bare `&` or `<`, no characters forbidden by XML 1.0, and a single root. It shares no code with the writer under
 * test.
 */

const TAG = /^<(\/?)([A-Za-z][\w:-]*)((?:\s+[A-Za-z_:][\w:.-]*="[^"<]*")*)\s*(\/?)>/;
const ENTITY = /^&(?:#\d+|#x[\dA-Fa-f]+|amp|lt|gt|quot|apos);/;
const FORBIDDEN = /[^\t\n\r\u{20}-\u{d7ff}\u{e000}-\u{fffd}\u{10000}-\u{10ffff}]/u;

/** Returns the errors; empty if the markup is well-formed. */
export function markupErrors(markup: string): string[] {
  const forbidden = FORBIDDEN.exec(markup);
  const errors: string[] = forbidden === null ? [] : [`a forbidden character at ${forbidden.index}`];
  const open: string[] = [];
  let roots = 0;
  for (const match of markup.matchAll(/[<&]/g)) {
    const rest = markup.slice(match.index, match.index + 20_000);
    if (match[0] === '&') {
      if (!ENTITY.test(rest)) errors.push(`a bare & at ${match.index}`);
      continue;
    }
    const tag = TAG.exec(rest);
    if (tag === null) {
      errors.push(`not markup at ${match.index}: ${rest.slice(0, 40)}`);
      break;
    }
    const [, slash, name = '', attributes = '', empty] = tag;
    if (slash === '/') {
      const last = open.pop();
      if (last !== name) {
        errors.push(`</${name}> closes <${last}>`);
        break;
      }
    } else {
      if (open.length === 0) roots += 1;
      if (empty === '') open.push(name);
      errors.push(...repeated(attributes).map((attribute) => `${attribute} twice in <${name}>`));
    }
  }
  if (errors.length > 0) return errors;
  if (open.length > 0) return open.map((name) => `<${name}> is never closed`);
  return roots === 1 ? [] : [`${roots} roots`];
}

function repeated(attributes: string): string[] {
  const names = [...attributes.matchAll(/\s([\w:.-]+)="/g)].map((match) => match[1] ?? '');
  return names.filter((name, index) => names.indexOf(name) !== index);
}

/** Strips the parts of a page that are valid only in HTML: the doctype and the script bodies. */
export function pageMarkup(html: string): string {
  return html.replace('<!DOCTYPE html>\n', '').replaceAll(/(<script[^>]*>)[\s\S]*?<\/script>/g, '$1</script>');
}
