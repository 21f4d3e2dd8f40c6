/** Removes each item that the rest does not need. */
export function minimize<Item>(items: readonly Item[], suffices: (items: readonly Item[]) => boolean): readonly Item[] {
  return items.reduceRight<readonly Item[]>((kept, item) => {
    const fewer = kept.filter((each) => each !== item);
    return suffices(fewer) ? fewer : kept;
  }, items);
}
