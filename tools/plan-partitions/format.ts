/** Number formatting for results: four significant digits, because the measurements are no more precise. */

export function rounded(value: number): number {
  return Number(value.toPrecision(4));
}

/** Formats 0.09091 as 9.09%. */
export function percent(share: number): string {
  return `${Number((100 * share).toPrecision(3))}%`;
}
