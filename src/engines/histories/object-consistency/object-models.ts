/**
 * Consistency models for non-transactional objects, and their implication order.
 *
 * The models below sequential consistency are defined by views. A process's view is a legal order of its own operations
 * and of all processes' updates. Each model specifies which orderings a view must preserve (R. Steinke, G. Nutt, "A
 * Unified Theory of Shared Memory Consistency", JACM 51(5), 2004; session guarantees follow D. Terry et al., PDIS 1994,
 * as far as clients can observe them):
 *
 * - `read-your-writes`: the process's own updates, each before the process's later reads.
 * - `monotonic-reads`: the process's reads.
 * - `monotonic-writes`: the process's reads, and each process's updates. Only ordered reads can detect a violation.
 * - `writes-follow-reads`: the process's reads, and every update after the updates that its writer had observed.
 * - `pram`: the program order of every process (R. Lipton, J. Sandberg, Princeton CS-TR-180-88, 1988).
 * - `causal-memory`: program order and reads-from order (M. Ahamad et al., Distributed Computing 9(1), 1995).
 *
 * `causal` and `causal-convergence` constrain each read separately: a read returns the last write in its causal past,
 * in some order consistent with causality or in one global arbitration order, respectively (A. Bouajjani et al., "On
 * Verifying Causal Consistency", POPL 2017: CC and CCv; causal memory is CM).
 */
import { latticeOf } from '../lattice.ts';

/** Direct implications only. */
const LATTICE = latticeOf({
  linearizable: ['sequential'],
  sequential: ['causal-memory', 'causal-convergence'],
  'causal-memory': ['causal', 'pram', 'writes-follow-reads'],
  'causal-convergence': ['causal', 'monotonic-reads'],
  causal: ['read-your-writes'],
  pram: ['monotonic-writes', 'read-your-writes'],
  'writes-follow-reads': ['monotonic-reads'],
  'monotonic-writes': ['monotonic-reads'],
  'monotonic-reads': [],
  'read-your-writes': [],
});

export const { models: OBJECT_MODELS, implies, strongest, ruleOut } = LATTICE;

export type ObjectModel = (typeof OBJECT_MODELS)[number];
