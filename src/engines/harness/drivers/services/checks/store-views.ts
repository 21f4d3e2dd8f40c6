/** Describes the stores of a test without naming any. */
import type { TestbedSpec, ViewSpec } from '../../../../../kernel/testbed.ts';

export function storeViews({ stores }: TestbedSpec): [name: string, view: ViewSpec][] {
  return Object.values(stores).flatMap(({ views }) => Object.entries(views));
}

/** The variables with the addresses of the stores and stubs, for messages. */
export function addressVariables({ stores }: TestbedSpec): string {
  const names = Object.values(stores).flatMap(({ isExposed, urlVariable }) => (isExposed ? urlVariable : []));
  return [names.join(', '), "the stubs' URLs"].filter(Boolean).join(' and ');
}
