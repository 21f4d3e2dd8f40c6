/**
 * AnchorHash (Mendelson, Vargaftik, Barabash, Lorenz, Keslassy and Orda, 2021): like jump hash without a ring, but any
 * bucket may go. Of a fixed number of buckets some work; a key whose bucket does not is led on, through those that were
 * there when it went, to one that works. O(1 + ln(a/w)) steps for a key with w of a buckets at work.
 *
 * Where keys go depends on which buckets went before, so a placement after a change wants the nodes as they were.
 */
import { fail } from '../../../kernel/failure.ts';
import { mixed, murmur3 } from '../hashes/murmur3.ts';
import type { Placement, PlacementNode, PlacementSettings } from '../placement.ts';

/** Room to grow, where nobody says how much: it costs steps. */
const CAPACITY_FACTOR = 2;

export function anchorHash(nodes: readonly PlacementNode[], settings: PlacementSettings): Placement {
  const former = settings.formerNodes ?? nodes;
  const capacity = settings.capacity ?? CAPACITY_FACTOR * Math.max(1, former.length);
  const indexes = new Map(nodes.map(({ id }, index) => [id, index]));
  const anchor = new Anchor(capacity, former.length);
  const owners = Array.from({ length: capacity }, (_, bucket) => indexes.get(former[bucket]?.id ?? '') ?? -1);
  const known = new Set(former.map(({ id }) => id));
  const arrived = nodes.flatMap(({ id }, index) => (known.has(id) ? [] : [index]));
  for (const [bucket, { id }] of former.entries()) {
    if (indexes.has(id)) continue;
    // A bucket that is taken back at once has never gone: its keys all go to the new node.
    const successor = arrived.shift();
    if (successor === undefined) anchor.remove(bucket);
    else owners[bucket] = successor;
  }
  for (const index of arrived) owners[anchor.add()] = index;
  return {
    nodes,
    place: (bytes, start, end) => owners[anchor.bucketOf(murmur3(bytes, start, end, 0))] as number,
  };
}

/** Names in brackets are those of the paper. */
class Anchor {
  /** For a bucket that went: how many worked after that; 0 for one that works [A]. */
  private readonly workingThen: Uint32Array;
  /** What stands for a bucket that went [K]. */
  private readonly successor: Uint32Array;
  /** The buckets that work, in front [W], and where each of them is [L]. */
  private readonly working: Uint32Array;
  private readonly place: Uint32Array;
  private readonly removed: number[] = [];
  private count: number;

  constructor(capacity: number, count: number) {
    const identity = Uint32Array.from({ length: capacity }, (_, bucket) => bucket);
    this.workingThen = new Uint32Array(capacity);
    this.successor = identity.slice();
    this.working = identity.slice();
    this.place = identity;
    this.count = capacity;
    while (this.count > count) this.remove(this.count - 1);
  }

  remove(bucket: number): void {
    this.removed.push(bucket);
    this.count -= 1;
    const last = this.working[this.count] as number;
    const place = this.place[bucket] as number;
    this.workingThen[bucket] = this.count;
    this.working[place] = last;
    this.successor[bucket] = last;
    this.place[last] = place;
  }

  /** The bucket that went last comes back. */
  add(): number {
    const bucket = this.removed.pop();
    if (bucket === undefined) {
      return fail('input/conflict', {
        message: 'there are more nodes than the capacity of the anchor',
        path: 'capacity',
        received: String(this.successor.length),
        expected: 'the largest number of nodes there may ever be',
        nextStep: `Call it again with capacity=${2 * this.successor.length}.`,
      });
    }
    this.workingThen[bucket] = 0;
    this.place[this.working[this.count] as number] = this.count;
    this.working[this.place[bucket] as number] = bucket;
    this.successor[bucket] = bucket;
    this.count += 1;
    return bucket;
  }

  bucketOf(key: number): number {
    const { workingThen, successor } = this;
    let bucket = key % successor.length;
    while ((workingThen[bucket] as number) > 0) {
      const then = workingThen[bucket] as number;
      let next = mixed(key ^ Math.imul(bucket + 1, 0x9e3779b1)) % then;
      while ((workingThen[next] as number) >= then) next = successor[next] as number;
      bucket = next;
    }
    return bucket;
  }
}
