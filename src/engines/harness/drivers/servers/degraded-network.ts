/** The faults delay and loss on the links between servers. Neither needs netem, which many kernels lack. */

import type { Prng } from '../../../../kernel/prng.ts';
import type { Injection } from '../../faults/network-faults.ts';
import { blockLinks, type CreateInjection } from '../../faults/network-faults.ts';
import type { ActiveFault } from '../real-time/real-time-driver.ts';
import type { ServerGroup } from './server-group.ts';

/** The added delay, which is also the minimum retransmission timeout of Linux. */
const DELAY_MS = 200;
export const LOSS_PROBABILITY = 0.3;
const BURST_MS = 25;

/** Delays this share of the traffic. */
export function delayTraffic(probability: number, group: ServerGroup, rng: Prng): ActiveFault {
  const before = group.peerTraffic;
  let chunks = 0;
  const delayMs = (): number => {
    if (rng.nextFloat() >= probability) return 0;
    chunks += 1;
    return DELAY_MS;
  };
  group.delays.add(delayMs);
  return {
    affected: () => (group.networkChoice?.kind === 'relays' ? chunks : group.peerTraffic - before),
    end: async () => group.delays.delete(delayMs),
  };
}

/** Drops packets in short bursts, on a new random subset of the links each time. */
export const losePackets: CreateInjection = (target, rng, environment): Injection => {
  let { networkFault: burst } = blockLinks(target, rng, environment);
  return {
    networkFault: { ...burst, affects: (...link) => burst.affects(...link) },
    change: () => {
      const links = target.links.filter(() => rng.nextFloat() < LOSS_PROBABILITY);
      burst = blockLinks({ ...target, links }, rng, environment).networkFault;
      return BURST_MS;
    },
  };
};
