/**
 * Holds all messages and delivers them one at a time, between concurrent requests, timeouts and restarts. Each message
 * has a random priority, so that a few wait for many others (Yuan et al., "Partial Order Aware Concurrency Sampling",
 * CAV 2018).
 */
import type { Packet } from '../packet.ts';
import { inspect, play, start, type Tools } from './moves.ts';
import type { Steps } from './nemesis.ts';

export function* interleave(tools: Tools): Steps {
  const { world, dice, nemesis, requests } = tools;
  const { packetObservers } = world.cluster;
  const priorities = new Map<Packet, number>();
  const observer = (packet: Packet): void => {
    if (packet.to >= 0 && packet.to !== packet.from) priorities.set(packet, dice.logUniform(1, 1_000));
  };
  let receiver = nemesis.anyNode();
  function* deliver(): Steps {
    const packet = dice.weighted([...priorities]);
    if (packet === undefined) return yield* requests.any(nemesis.anyNode(), 0);
    priorities.delete(packet);
    receiver = packet.to;
    yield {
      do: 'release',
      from: nemesis.name(packet.from),
      to: packet.dest,
      type: packet.type,
      count: 1,
      optional: true,
    };
  }
  function* wait(): Steps {
    yield { do: 'advance', ms: nemesis.duration() };
  }
  const rate = (high: number): number => dice.pick([0, high / 3, high]) ?? 0;
  const moves = [
    [deliver, 10],
    [() => requests.any(nemesis.anyNode(), 0), 1 + rate(1.5)],
    [() => nemesis.restart([receiver]), rate(1.5)],
    [() => nemesis.timeout(), rate(1.5)],
    [wait, rate(0.3)],
  ] as const;
  yield* start(tools);
  requests.focus();
  yield* requests.write();
  yield { do: 'hold', optional: true };
  packetObservers.push(observer);
  for (let count = dice.between(15, 70); count > 0; count--) yield* play(dice, moves);
  packetObservers.splice(packetObservers.indexOf(observer), 1);
  yield* nemesis.healAll();
  yield* inspect(tools);
}
