/** The escape for all XML and HTML output. */

/** Characters that XML 1.0 forbids even as references (section 2.2), including lone surrogates. */
const FORBIDDEN = /[^\t\n\r\u{20}-\u{d7ff}\u{e000}-\u{fffd}\u{10000}-\u{10ffff}]/gu;

/** Escapes text for content and for quoted attributes. Forbidden characters become U+FFFD. */
export function escapeXml(text: string): string {
  return text.replaceAll(FORBIDDEN, '\ufffd').replaceAll(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`);
}
