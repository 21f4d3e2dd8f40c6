/** Distributes the members of a majority quorum across sites so that the loss of any one site is tolerated. */

/** With two sites, one always holds at least half of the votes. */
const SITES_MIN = 3;

/** Uses at least `sites` sites and adds as few members as possible: five members at two sites become 2, 2, 1. */
export function siteTolerantPlacement(members: number, sites: number): readonly number[] {
  const siteCount = Math.max(SITES_MIN, sites);
  for (let count = Math.max(members, siteCount); ; count++) {
    const largest = Math.ceil(count / siteCount);
    if (count - largest > count / 2) return spread(count, siteCount);
  }
}

function spread(members: number, sites: number): number[] {
  const base = Math.floor(members / sites);
  const remainder = members % sites;
  return Array.from({ length: sites }, (_, site) => base + (site < remainder ? 1 : 0));
}
