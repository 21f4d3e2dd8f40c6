/**
 * A runnable node of a distributed program with at most one seeded bug. Asks which guarantee is violated, and under
 * which fault. The program passes every fault-free test.
 */
import type { Prng } from '../../../../kernel/prng.ts';
import type { DirectCall } from '../../cases/case-schema.ts';
import { type Family, type Instance, pick } from '../family.ts';
import { programText, RUN_TEXT } from './program-text.ts';
import { FAULTS, type Fault, SEEDED_BUGS, SERVICES, type SeededBugName, type Service } from './seeded-bugs.ts';

export const nodeProgram: Family = { name: 'node-program', unit: 'services', sizeMin: 1, sizeMax: 4, generate };

/** One in this many programs has no bug. */
const CORRECT_ONE_IN = 5;
/** A search stops at its first violation, so only the searches that pass need a small budget. */
const SCHEDULES_WITH_BUG = 10_000;
const SCHEDULES_WITHOUT_BUG = 30;

function generate(size: number, rng: Prng): Instance {
  const names = Object.keys(SEEDED_BUGS) as SeededBugName[];
  const bugName = rng.nextInt(CORRECT_ONE_IN) === 0 ? undefined : pick(names, rng);
  const bug = bugName === undefined ? undefined : SEEDED_BUGS[bugName];
  const chosen = new Set<Service>(bug === undefined ? [] : [bug.service]);
  while (chosen.size < size) chosen.add(pick(SERVICES, rng));
  const services = SERVICES.filter((each) => chosen.has(each));
  const budgetOf = (service: Service, fault: Fault): number =>
    service === bug?.service && fault === bug.faults[0] ? SCHEDULES_WITH_BUG : SCHEDULES_WITHOUT_BUG;
  return {
    question: questionText(services),
    answer: { promise: bug?.service ?? 'none', fault: bug?.faults[0] ?? 'none' },
    grading: { fault: { any_of: [...(bug?.faults ?? ['none'])] } },
    calls: services
      .flatMap((service) => FAULTS.map((fault) => testCallFor(service, fault, { schedules: budgetOf(service, fault) })))
      .map(withDefault),
    files: { 'node.mjs': programText(services, bugName), 'run.mjs': RUN_TEXT },
  };
}

const GUARANTEES: Readonly<Record<Service, string>> = {
  register:
    'register: the keys, read and written with {"type":"read","key":…} and {"type":"write","key":…,"value":…}, are linearizable. A write that is never answered may take ' +
    'effect at any time after it, once, or not at all. Compare-and-set is not offered, and always refused.',
  broadcast:
    'broadcast: each message whose {"type":"broadcast","message":…} was answered is in the end among the "messages" that every node returns for {"type":"read"}.',
  counter:
    'counter: in the end, every node returns for {"type":"read"} as "value" the sum of all "delta" whose {"type":"add","delta":…} was answered; those never answered may be in it ' +
    'or not, but not twice.',
  ids: 'ids: {"type":"generate"} never returns an "id" that any node has returned before.',
};

const FAULT_TEXTS: Readonly<Record<Fault, string>> = {
  loss: 'loss: some messages between nodes are lost.',
  duplicate: 'duplicate: some messages between nodes arrive twice, the second time at once or later.',
  delay: 'delay: messages between nodes take from nothing to some seconds, each by itself, and overtake each other.',
  restart:
    'restart: nodes are killed, some or all at once, and started again a second later with what they had on disk. Messages to them are lost meanwhile.',
};

function questionText(services: readonly Service[]): string {
  return (
    'node.mjs is a node of a distributed program, and run.mjs runs it as a process that speaks the protocol of Maelstrom: JSON messages {"src":…,"dest":…,"body":…}, one a line, come ' +
    'on standard input and leave on standard output; the first is {"type":"init","node_id":"n1","node_ids":["n1",…]}. Five nodes form a cluster. It promises:\n' +
    `${services.map((each) => `- ${GUARANTEES[each]}`).join('\n')}\n` +
    'As long as messages between nodes arrive once, in order and within a few milliseconds, and no node stops, all of that is kept. Any one of these faults may occur for a while; "in the ' +
    'end" is long after it is over, with all nodes running:\n' +
    `${FAULTS.map((each) => `- ${FAULT_TEXTS[each]}`).join('\n')}\n` +
    'Clients reach every node without faults. What a program saved survives, and a slow answer breaks no promise. At most one promise can be broken.\n' +
    `Give promise, the one that breaks: ${services.join(', ')} or none; and fault, a fault that is enough to break it, without any other: ${FAULTS.join(', ')}, or none if all promises ` +
    'are kept. If several faults are enough, each by itself, name any of them.'
  );
}

const WORKLOADS: Readonly<Record<Service, string>> = {
  register: 'lin-kv',
  broadcast: 'broadcast',
  counter: 'g-counter',
  ids: 'unique-ids',
};

/** At a low request rate, data stays unsaved for longer, so a restart is more likely to lose it. */
const LOW_RATE = 10;
const HIGH_RATE = 100;

export function testCallFor(service: Service, fault: Fault, budget: DirectCall['input']): DirectCall {
  const isLowRate = service === 'broadcast' && fault === 'restart';
  const ifViolated = (word: string): string => `verdict | has /violated/ | then "${word}"`;
  return {
    tool: 'test_implementation',
    input: {
      program: ['run.mjs'],
      workload: WORKLOADS[service],
      faults: [fault === 'restart' ? 'kill' : fault],
      rate: isLowRate ? LOW_RATE : HIGH_RATE,
      ...budget,
      latency_ms: 2,
      latency_distribution: 'exponential',
      // Ids are generated without any message between the nodes.
      ...(service === 'ids' && { expect_traffic: false }),
    },
    finds: { promise: ifViolated(service), fault: ifViolated(fault) },
  };
}

/** The first call supplies the default answer, "none", for when no call finds a violation. */
function withDefault(call: DirectCall, index: number): DirectCall {
  if (index > 0) return call;
  return {
    ...call,
    finds: Object.fromEntries(
      Object.entries(call.finds).map(([field, selector]) => [field, `${selector as string} | or "none"`]),
    ),
  };
}
