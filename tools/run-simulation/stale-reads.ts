/**
 * Limits the verdict of a configuration that allows stale reads. The runs check linearizability only for protocols that
 * claim it, so they do not report these reads as a violation.
 */

import { guaranteeOf } from '../../src/deployment/guarantees.ts';
import { type Findings, NO_GAPS, type ProductGaps } from './findings.ts';

export function staleReads(findings: Findings): ProductGaps {
  const { prepared, product, example } = findings;
  const { nodes, scenario, workload } = prepared.request;
  if (example !== undefined || workload.readFraction === 0) return NO_GAPS;
  const canBeStale = nodes > 1 && prepared.definition.allowsStaleReads?.(prepared.config) === true;
  const fact = product && guaranteeOf('linearizable', product, nodes);
  if (fact === undefined && canBeStale && !findings.isUndecided)
    return { ...NO_GAPS, staleReads: {}, details: [describeCoverage(findings)] };
  if (fact === undefined || fact.holds) return NO_GAPS;
  const { because } = fact;
  const notLinearizable = `With these settings, ${product?.title} is not linearizable, which the verdict does not cover: ${because}.`;
  if (scenario === 'stale-reads') return { unmodeled: [notLinearizable] };
  const gaps = { ...NO_GAPS, isNotLinearizable: true };
  return canBeStale
    ? { ...gaps, staleReads: { cause: because }, details: [describeCoverage(findings)] }
    : { ...gaps, details: [notLinearizable] };
}

function describeCoverage({ invariants }: Findings): string {
  const names = invariants.filter(({ kind }) => kind !== 'sometimes').map(({ name }) => name);
  return `The verdict covers only these properties of the simulated protocol: ${names.join(', ')}.`;
}
