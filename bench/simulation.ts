/**
 * Compares the simulator with a bare event loop in the same warm process, in CPU time. The workload is five-node Raft
 * with message loss, duplication, crashes and partitions, and every property is checked at every step.
 *
 * The simulator counts messages, timers, requests and responses that took effect. The bare loop counts every event that
 * it pops.
 */
import { runBundled } from './run-bundled.ts';
import type { SchedulesTime, SimulationTimes, SizeTime } from './time-simulation.ts';
import type { Check, Comparison, Topic } from './topic.ts';

const EVENTS_PER_SECOND_MIN = 1_000_000;
const EVENTS_PER_SECOND_GOAL = 2_000_000;
/** The maximum ratio between the cost per event in runs of different length. */
const GROWTH_MAX = 1.5;

export const simulation: Topic = {
  name: 'simulation',
  compares: 'five-node Raft with faults and property checks versus a bare event loop, per million events',
  run: async (note) => {
    note('runs of up to ten million events, about a minute');
    const { sizes, schedules } = JSON.parse(await runBundled('time-simulation.ts')) as SimulationTimes;
    return {
      rows: sizes.map(({ events, oursMs, peerMs }) => ({
        name: `${rounded(events)} events`,
        oursMs,
        peerMs,
        ratio: peerMs / oursMs,
      })),
      checks: checksOf(sizes),
      context: contextOf(schedules),
    };
  },
};

function checksOf(sizes: readonly SizeTime[]): Check[] {
  const costs = sizes.map(({ oursMs }) => oursMs);
  const growth = Math.max(...costs) / Math.min(...costs);
  const perSecond = 1e9 / (sizes[1]?.oursMs ?? Number.POSITIVE_INFINITY);
  return [
    {
      claim: `at least ${rounded(EVENTS_PER_SECOND_MIN)} events per second on one core (the goal is ${rounded(EVENTS_PER_SECOND_GOAL)})`,
      measured: rounded(perSecond),
      holds: perSecond >= EVENTS_PER_SECOND_MIN,
    },
    {
      claim: `an event costs the same in runs of ${sizes.map(({ events }) => rounded(events)).join(', ')} events, within a factor of ${GROWTH_MAX}`,
      measured: `highest / lowest cost ${growth.toFixed(2)}`,
      holds: growth <= GROWTH_MAX,
    },
  ];
}

function contextOf(schedules: readonly SchedulesTime[]): Comparison['context'] {
  return {
    ...Object.fromEntries(
      schedules.map(({ workload, perSecond, eventsEach }) => [
        `ten-second schedules with random faults, ${workload}`,
        `${rounded(perSecond)} per second, ${rounded(eventsEach)} events each`,
      ]),
    ),
    repetitions: 'medians of 5 alternating runs (one for the largest), CPU time, after six warm-up runs',
  };
}

function rounded(value: number): string {
  return Math.round(value).toLocaleString('en');
}
