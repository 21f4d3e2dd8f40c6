/** Limits the failure domains of a product, because its rules run once for each domain and each omitted setting. */

import type { QuorumSystem } from '../../engines/quorum/quorum-system.ts';
import { fail } from '../../kernel/failure.ts';
import { arg, text } from '../../kernel/text.ts';
import type { SurvivalRequest } from './request.ts';
import { domainsOf, requiredKinds } from './requirements.ts';

const SITES_MAX = 200;
const HOSTS_MAX = 500;

export function limitDomains(system: QuorumSystem, request: SurvivalRequest): void {
  const kinds = requiredKinds(request);
  const sites = kinds.length === 0 ? 0 : domainsOf('zone', system, request).length;
  const hosts = kinds.includes('host') ? domainsOf('host', system, request).length : 0;
  if (sites > SITES_MAX)
    fail('input/too_large', {
      message: 'the cluster has too many sites to check the loss of each',
      path: request.sites === undefined ? 'nodes' : 'sites',
      received: `${sites} sites`,
      expected: `at most ${SITES_MAX}`,
      nextStep: text`Omit ${arg('survive')}, and check the loss of one site with ${arg('down')}.`,
    });
  if (hosts > HOSTS_MAX)
    fail('input/too_large', {
      message: 'the cluster has too many hosts to check the loss of each',
      path: 'survive',
      received: `${hosts} hosts`,
      expected: `at most ${HOSTS_MAX}`,
      nextStep: text`If each node has its own host, use ${arg('survive', ['node'])}. Otherwise, omit ${arg('survive')}, and list the nodes of one host in ${arg('down')}.`,
    });
}
