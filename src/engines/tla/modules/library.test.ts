import { describe, expect, it } from 'vitest';
import { resolveSpecification } from '../names/resolve-specification.ts';

const MODULES = [
  'Naturals',
  'Integers',
  'Reals',
  'FiniteSets',
  'Sequences',
  'Bags',
  'TLC',
  'TLCExt',
  'Randomization',
  'TLAPS',
  'BagsExt',
  'Folds',
  'FiniteSetsExt',
  'Functions',
  'SequencesExt',
  'Relation',
  'Graphs',
  'UndirectedGraphs',
  'Bitwise',
  'Combinatorics',
  'DyadicRationals',
  'VectorClocks',
  'Quorum',
  'RealTime',
  'Apalache',
  'Json',
  'IOUtils',
  'CSV',
  'SVG',
  'GraphViz',
  'Statistics',
  'NaturalsInduction',
  'WellFoundedInduction',
  'FiniteSetTheorems',
  'SequenceTheorems',
];

describe('every module of the library can be extended', () => {
  it.each(MODULES)('%s', (name) => {
    const text = `---- MODULE M ----\nEXTENDS ${name}\n====`;
    expect(resolveSpecification({ root: { name: 'M', text }, textOf: () => undefined }).problems).toEqual([]);
  });
});

it('a specification may redefine a library operator', () => {
  const text = '---- MODULE M ----\nEXTENDS SequencesExt\nMax(S) == CHOOSE m \\in S : \\A n \\in S : n <= m\n====';
  expect(resolveSpecification({ root: { name: 'M', text }, textOf: () => undefined }).problems).toEqual([]);
});
