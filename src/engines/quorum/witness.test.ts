import { describe, expect, it } from 'vitest';
import { allOf, anyOf, majority, node } from './expressions/expression.ts';
import { allMinimalQuorums } from './testdata/brute-force.ts';
import { withDataHolder } from './witness.ts';

describe('quorums with witnesses', () => {
  const three = majority([node(0), node(1), node(2)]);

  it('of two data nodes and a witness are plain majorities, because every majority has a data node', () => {
    expect(withDataHolder(three, [0, 1])).toBe(three);
  });

  it('of one data node and two witnesses require the data node', () => {
    const quorums = withDataHolder(three, [0]);
    expect(quorums).toEqual(allOf([three, anyOf([node(0)])]));
    expect(allMinimalQuorums(quorums, 3)).toEqual([
      [0, 1],
      [0, 2],
    ]);
  });
});
