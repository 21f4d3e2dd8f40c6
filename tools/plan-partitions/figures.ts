/**
 * Figures as they stand in answers: four digits, for what is measured has no more.
 */

export function rounded(value: number): number {
  return Number(value.toPrecision(4));
}

/** 0.09091 as 9.09%. */
export function percent(share: number): string {
  return `${Number((100 * share).toPrecision(3))}%`;
}
