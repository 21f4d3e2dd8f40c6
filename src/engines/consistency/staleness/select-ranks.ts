/**
 * The elements at the given ranks in sorted order, by quickselect (C. A. R. Hoare, "Algorithm 65: Find", CACM 4(7),
 * 1961) with a median-of-three pivot. Expected O(n) per rank; each search covers only the elements above the previous
 * rank. Reorders `values`.
 */
export function selectRanks(values: Float64Array, ranks: readonly number[]): number[] {
  const found = new Map<number, number>();
  let from = 0;
  for (const rank of [...new Set(ranks)].sort((a, b) => a - b)) {
    found.set(rank, select(values, rank, from));
    from = rank;
  }
  return ranks.map((rank) => found.get(rank) as number);
}

function select(values: Float64Array, rank: number, from: number): number {
  let low = from;
  let high = values.length - 1;
  while (low < high) {
    const pivot = medianOfThree(values[low] as number, values[(low + high) >>> 1] as number, values[high] as number);
    let left = low;
    let right = high;
    while (left <= right) {
      while ((values[left] as number) < pivot) left++;
      while ((values[right] as number) > pivot) right--;
      if (left > right) break;
      const swapped = values[left] as number;
      values[left++] = values[right] as number;
      values[right--] = swapped;
    }
    if (rank <= right) high = right;
    else if (rank >= left) low = left;
    else break;
  }
  return values[rank] as number;
}

function medianOfThree(a: number, b: number, c: number): number {
  return Math.max(Math.min(a, b), Math.min(Math.max(a, b), c));
}
