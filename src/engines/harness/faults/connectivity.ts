/** The connectivity of the nodes under the partitions of a scenario. */

/** Unlisted nodes form one group, and a node in two groups is connected to both. */
export function areConnected(groups: readonly (readonly number[])[], a: number, b: number): boolean {
  const isUnlisted = (node: number): boolean => !groups.some((group) => group.includes(node));
  return (isUnlisted(a) && isUnlisted(b)) || groups.some((group) => group.includes(a) && group.includes(b));
}

/** The nodes among `up` that number at least `quorum`, reach each other, and are cut off from the rest of `up`. */
export function separateQuorum(
  up: readonly number[],
  quorum: number,
  isBlocked: (from: number, to: number) => boolean,
): number[] | undefined {
  const groups = up.map((node) => up.filter((other) => !isBlocked(node, other)));
  const isSeparate = (group: readonly number[]): boolean =>
    group.every((a) => up.every((b) => isBlocked(a, b) !== group.includes(b) && isBlocked(b, a) !== group.includes(b)));
  return groups.find((group) => group.length >= quorum && isSeparate(group));
}
