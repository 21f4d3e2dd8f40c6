/** Collects the values of a repeatable option. */
export function repeatable(value: string, earlier: readonly string[]): string[] {
  return [...earlier, value];
}
