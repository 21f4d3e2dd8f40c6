/**
 * The id of the cluster to which a node says that it belongs, in any system's words: `Cluster ID = qRsw8a4k`,
 * `"clusterId":"7e2bb6fc"`. Nodes of one cluster have one.
 */

/** Whether a line of this shape may tell it. A line that compares ids tells of a mistake instead. */
export function mayTellCluster(text: string): boolean {
  return /cluster[ _-]?(?:uu)?id/i.test(text) && !/match|differ|other|remote|peer|previous|stored/i.test(text);
}

const ID = /cluster[ _-]?(?:uu)?id["']?(?: (?:is|set to))?\s?[=:]?\s?["'[(]?([\w-]{6,64})/i;

export function clusterIdIn(text: string): string | undefined {
  const id = ID.exec(text)?.[1];
  return id !== undefined && /\d/.test(id) ? id : undefined;
}
