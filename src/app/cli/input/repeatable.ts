/** For options that can be given several times: the values so far, with the next one. */
export function repeatable(value: string, earlier: readonly string[]): string[] {
  return [...earlier, value];
}
