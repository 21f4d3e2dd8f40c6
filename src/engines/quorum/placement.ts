/**
 * How many members of a majority to put at each site, so that any one site may be lost.
 */

/** At two sites one of them always holds half of the votes or more. */
const SITES_MIN = 3;

/** Over at least `sites` sites, with as few members added as it takes: five members at two sites become 2, 2, 1. */
export function placementThatSurvivesASite(members: number, sites: number): readonly number[] {
  const places = Math.max(SITES_MIN, sites);
  for (let count = Math.max(members, places); ; count++) {
    const largest = Math.ceil(count / places);
    if (count - largest > count / 2) return spread(count, places);
  }
}

function spread(members: number, sites: number): number[] {
  const least = Math.floor(members / sites);
  const more = members % sites;
  return Array.from({ length: sites }, (_, site) => least + (site < more ? 1 : 0));
}
