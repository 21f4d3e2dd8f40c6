/** Collects the values of a repeatable option. */
export function repeatable(value: string, earlier: readonly string[]): string[] {
  return [...earlier, value];
}

/** Joins the values of a repeated option whose value is a comma-separated list. `none` clears the list. */
export function repeatableList(value: string, earlier: string | undefined): string {
  if (earlier === undefined || earlier === 'none' || value === 'none') return value;
  return [...new Set(`${earlier},${value}`.split(',').map((item) => item.trim()))].join(',');
}
