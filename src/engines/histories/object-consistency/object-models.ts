/**
 * Consistency models of plain objects, and which of them implies which.
 *
 * All but the first two are told by views. The view of a process is one order of its own operations and of everybody's
 * changes in which its reads return what they returned; a model says which pairs keep their order in it (R. Steinke, G.
 * Nutt, "A Unified Theory of Shared Memory Consistency", JACM 51(5), 2004; the session guarantees after D. Terry et
 * al., PDIS 1994, as far as clients can tell):
 *
 * - `read-your-writes`: the process's own changes, and each of them before its later reads.
 * - `monotonic-reads`: the process's reads.
 * - `monotonic-writes`: the process's reads, and the changes of every process. Only who reads in order can tell.
 * - `writes-follow-reads`: the process's reads, and every change after all changes that its process had seen.
 * - `pram`: everything that one process did, for each process (R. Lipton, J. Sandberg, Princeton CS-TR-180-88, 1988).
 * - `causal-memory`: also whatever was read before whatever its reader did next (M. Ahamad et al., Distributed
 *   Computing 9(1), 1995).
 *
 * `causal` and `causal-convergence` look at each read by itself: it returns the last of the changes that it may know
 * of, in any order that respects causality, or in one order for all (A. Bouajjani et al., "On Verifying Causal
 * Consistency", POPL 2017: CC and CCv; causal memory is its CM).
 */
import { latticeOf } from '../lattice.ts';

/** Directly; the rest follows. */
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
