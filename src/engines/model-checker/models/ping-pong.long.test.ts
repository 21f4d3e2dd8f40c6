import { describe, expect, it } from 'vitest';
import { actorSystem } from '../actors/actor-system.ts';
import { type ReferenceResult, referenceActorSearch } from '../actors/testdata/reference-actor-search.ts';
import { type PingPongSetup, pingPong } from './ping-pong.ts';
import { exploreFully } from './testdata/explore-fully.ts';

const perfect: PingPongSetup = { max: 5, isLossy: false, network: 'unordered_non_duplicating' };
const worst: PingPongSetup = { max: 5, isLossy: true, network: 'unordered_duplicating' };

const onPerfect = referenceActorSearch(pingPong(perfect));
const onWorst = referenceActorSearch(pingPong(worst));

function verdictOf({ properties }: ReferenceResult, name: string) {
  return properties.find((property) => property.name === name);
}

describe('ping-pong', () => {
  it.each<[PingPongSetup, number]>([
    // Stateright v0.31.0, tests of src/actor/model.rs.
    [{ ...worst, max: 1 }, 14],
    [worst, 4094],
    [perfect, 11],
    [{ ...perfect, network: 'unordered_duplicating' }, 11],
  ])("matches Stateright's state count for %j", (setup, unique) => {
    const reference = referenceActorSearch(pingPong(setup));
    expect(reference.unique).toBe(unique);
    const explored = exploreFully(actorSystem(pingPong(setup)));
    expect(explored).toMatchObject({ unique, generated: reference.generated, depth: reference.depth, violations: {} });
  });

  it('keeps the counts within one of each other on a lossy, duplicating network', () => {
    expect(verdictOf(onWorst, 'delta within 1')).toEqual({
      name: 'delta within 1',
      holds: true,
    });
  });

  it('can reach the maximum, first with counts 4 and 5', () => {
    expect(verdictOf(onPerfect, 'can reach max')).toMatchObject({ states: 10 });
    expect(exploreFully(actorSystem(pingPong(perfect))).reached.has('can reach max')).toBe(true);
  });

  it('must reach the maximum on a lossless network', () => {
    for (const network of ['unordered_non_duplicating', 'unordered_duplicating', 'ordered'] as const)
      expect(verdictOf(referenceActorSearch(pingPong({ ...perfect, network })), 'must reach max')?.holds).toBe(true);
  });

  it('can stop forever if the first message is lost', () => {
    expect(verdictOf(onWorst, 'must reach max')).toMatchObject({
      holds: false,
      states: 2,
    });
  });

  it('need not exceed the maximum, because the boundary ends the path at 5 and 5', () => {
    expect(verdictOf(onPerfect, 'must exceed max')).toMatchObject({
      holds: false,
      states: 11,
    });
  });
});
