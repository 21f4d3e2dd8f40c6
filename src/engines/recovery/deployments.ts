/**
 * What runs the servers: systemd on machines of their own unless it is said, or the name of a deployment tells. The
 * commands for one are wrong for another (a unit that does not exist counts as stopped), so one that a system does not
 * know gets none.
 */

import { fail, renderReceived } from '../../kernel/failure.ts';
import { plainName } from '../../kernel/plain-name.ts';
import type { Deployment, RunbookLibrary, SystemRunbooks } from './runbook.ts';

/** A system as one deployment runs it. */
export interface DeployedSystem {
  readonly system: SystemRunbooks;
  /** Name of the deployment. */
  readonly name: string;
  readonly deployment: Deployment;
  /** Nobody said which it is, and there are others. */
  readonly isGuessed: boolean;
}

/** `described` is what was said of the system, which may name a deployment too: `k8s etcd`. */
export function deploySystem(library: RunbookLibrary, described: string, given: string | undefined): DeployedSystem {
  const system = library.resolveProduct(described);
  const named = given ?? deploymentNamedIn(described, library);
  const all = Object.entries(system.deployments);
  const found = named === undefined ? all[0] : all.find((each) => isCalled(each, plainName(named)));
  if (found === undefined) return failOnDeployment(system, named, given === undefined ? 'system' : 'deployment');
  const [name, deployment] = found;
  return {
    system: {
      ...system,
      settings: { ...system.settings, ...deployment.settings },
      phrases: { ...system.phrases, ...deployment.phrases },
    },
    name,
    deployment,
    isGuessed: named === undefined && all.length > 1,
  };
}

function isCalled([name, { aliases }]: readonly [string, Deployment], given: string): boolean {
  return [name, ...aliases].some((each) => `-${given}-`.includes(`-${each}-`));
}

function deploymentNamedIn(text: string, { products }: RunbookLibrary): string | undefined {
  const all = products.flatMap(({ deployments }) => Object.entries(deployments));
  return all.some((each) => isCalled(each, plainName(text))) ? text : undefined;
}

function failOnDeployment(system: SystemRunbooks, given: string | undefined, path: string): never {
  const known = Object.keys(system.deployments);
  return fail('input/invalid', {
    message: `the runbooks for ${system.title} do not cover this deployment, and commands for another one could destroy data`,
    path,
    received: renderReceived(given),
    expected: `one of ${known.join(', ')}`,
    nextStep: `Call it again with deployment="${known[0]}" only if that is what runs it; else follow the documentation of the operator or chart.`,
  });
}
