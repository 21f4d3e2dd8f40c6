/** Translates a scope into the label matchers of Prometheus and Loki. A value becomes an escaped literal in a quoted string. */

import type { Scope } from '../../kernel/telemetry.ts';
import { type FieldNames, POD_SUFFIX, scopeValuesOf, workloadOf } from './record-fields.ts';
import { listOf, type Scopes } from './store.ts';

const DEFAULTS = {
  namespace:
    'namespace exported_namespace k8s_namespace_name kubernetes_namespace kubernetes_namespace_name service_namespace job exported_job',
  service:
    'service exported_service service_name app app_kubernetes_io_name container k8s_container_name deployment job exported_job ' +
    'pod exported_pod k8s_pod_name destination_workload',
} as const;

const POD = /(?:^|_)pod(?:_name)?$/;
/** OTLP and Promtail write `NAMESPACE/SERVICE` into these labels. */
const JOB = /^(?:exported_)?job$/;

export interface Labels {
  readonly fields?: FieldNames | undefined;
  /** The operator's own matchers. */
  readonly selector?: string | undefined;
  names(): Promise<readonly string[]>;
  /** The values of a label in the series of a selector. */
  values(label: string, selector: string): Promise<readonly string[]>;
}

export function literalPattern(values: readonly string[]): string {
  return values.map((value) => value.replaceAll(/[\\.+*?()|[\]{}^$]/g, '\\$&')).join('|');
}

export function selectorOf(matchers: readonly string[]): string {
  return `{${matchers.join(',')}}`;
}

function fixedMatchersOf({ selector }: Labels): string[] {
  return selector === undefined
    ? []
    : [
        selector
          .trim()
          .replace(/^\{(.*)\}$/s, '$1')
          .replace(/,\s*$/, ''),
      ];
}

function candidatesOf(labels: Labels, field: keyof typeof DEFAULTS, existing: readonly string[]): string[] {
  return listOf(labels.fields?.[field], DEFAULTS[field]).filter((label) => existing.includes(label));
}

/** Collectors use different labels, so there is one list of matchers for each. No series matches two of them. */
export async function matchersOf(scope: Scope, labels: Labels): Promise<string[][]> {
  const existing = await labels.names();
  let lists = [fixedMatchersOf(labels)];
  for (const [field, values] of scopeValuesOf(scope)) {
    const literals = literalPattern(values);
    const ofJob = field === 'namespace' ? `(?:${literals})/.+` : `(?:.+/)?(?:${literals})`;
    const extend = async (earlier: readonly string[]): Promise<string[][]> => {
      const found: string[][] = [];
      const excluded: string[] = [];
      for (const label of candidatesOf(labels, field, existing)) {
        const pattern = JSON.stringify(
          JOB.test(label) ? ofJob : POD.test(label) ? `(?:${literals})${POD_SUFFIX}?` : literals,
        );
        const matchers = [...earlier, `${label}=~${pattern}`, ...excluded];
        if ((await labels.values(label, selectorOf(matchers))).length === 0) continue;
        found.push(matchers);
        excluded.push(`${label}!~${pattern}`);
      }
      return found;
    };
    lists = (await Promise.all(lists.map(extend))).flat();
  }
  return lists;
}

export async function scopesOfLabels(labels: Labels): Promise<Scopes> {
  const existing = await labels.names();
  const valuesOf = async (field: keyof typeof DEFAULTS): Promise<string[]> => {
    const lists = candidatesOf(labels, field, existing).map(async (label) => {
      const values = await labels.values(label, selectorOf([...fixedMatchersOf(labels), `${label}=~".+"`]));
      if (POD.test(label)) return values.map(workloadOf);
      if (!JOB.test(label)) return values;
      return values.flatMap((value) =>
        field === 'service' ? value.split('/').slice(-1) : value.split('/').slice(-2, -1),
      );
    });
    return (await Promise.all(lists)).flat();
  };
  return { namespaces: await valuesOf('namespace'), services: await valuesOf('service') };
}
