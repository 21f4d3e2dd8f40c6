/** The effects of the network faults on messages, for the drivers that run in real time. */

import type { Prng } from '../../../kernel/prng.ts';
import type { NetworkFault } from '../network.ts';
import type { ChurnEnvironment } from './leader-churn.ts';
import { LeaderChurn } from './leader-churn.ts';
import type { Target } from './target.ts';
import { shuffle } from './target.ts';

export interface Injection {
  readonly networkFault: NetworkFault;
  /** For a fault with several phases: advances it and returns the delay until the next call. */
  readonly change?: () => number;
}

export type CreateInjection = (target: Target, rng: Prng, environment: ChurnEnvironment) => Injection;

export const blockLinks = onLinks({ lossProbability: 1 });
export const loseMessages = onLinks({ lossProbability: 0.3 });
export const duplicateMessages = onLinks({ duplicateProbability: 0.3 });
export const delayMessages = onLinks({ delayMs: 200 });

export const churnLeaders: CreateInjection = ({ links }, rng, environment) => {
  const churn = new LeaderChurn(shuffle([...new Set(links.flat())], rng), environment);
  return { networkFault: churn.networkFault, change: () => churn.change() };
};

function onLinks(effect: Partial<NetworkFault>): CreateInjection {
  return ({ links }) => {
    const affectedLinks = new Set(links.map(([from, to]) => `${from} ${to}`));
    const affects = (from: number, to: number): boolean => affectedLinks.has(`${from} ${to}`);
    return {
      networkFault: { affects, lossProbability: 0, duplicateProbability: 0, delayMs: 0, affected: 0, ...effect },
    };
  };
}
