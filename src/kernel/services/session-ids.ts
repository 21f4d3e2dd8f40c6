/** The parts of a cookie's value or of a header that are long enough to identify a session. */
export function sessionIdsOf(value: string): string[] {
  return value.replaceAll(/%[\da-f]{2}/gi, ' ').match(/[\w-]{16,}/g) ?? [];
}
