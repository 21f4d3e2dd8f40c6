/** Finds the measured distances between sites that are named after cloud regions or their zones. */
import { regionOfSite } from '../../quorum/cloud-zones.ts';
import { RTT_DATASETS, type RttDataset } from './region-rtt.ts';

export type Sites = Readonly<Record<string, number>>;

export interface SiteRegions {
  readonly dataset: RttDataset;
  /** In the order of the sites. `region` is undefined if the dataset lacks the site. */
  readonly sites: readonly { readonly name: string; readonly nodes: number; readonly region: string | undefined }[];
}

/** Uses the dataset with the most regions of the sites. Undefined if none has two: no dataset measures between zones. */
export function regionsOfSites(given: Sites = {}): SiteRegions | undefined {
  const candidates = (Object.keys(RTT_DATASETS) as RttDataset[]).map((dataset) => {
    const sites = Object.entries(given).map(([name, nodes]) => {
      const named = regionOfSite(name.toLowerCase());
      return { name, nodes, region: RTT_DATASETS[dataset].regions.find((region) => region === named) };
    });
    return { dataset, sites, known: new Set(sites.flatMap(({ region }) => region ?? [])).size };
  });
  return candidates.toSorted((a, b) => b.known - a.known).find(({ known }) => known > 1);
}

/** True if a dataset has the region that the name denotes. */
export function isMeasuredRegion(name: string): boolean {
  const named = regionOfSite(name.toLowerCase());
  return Object.values(RTT_DATASETS).some(({ regions }) => regions.some((region) => region === named));
}
