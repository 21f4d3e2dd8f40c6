/** Audits generated Kafka clusters with the built program, and measures the whole process. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { countTokens } from 'gpt-tokenizer/encoding/o200k_base';
import { createPrng } from '../src/kernel/prng.ts';
import { type RunTest, withTestCommand } from './run-test-command.ts';
import { type Check, median, type Topic } from './topic.ts';

const AUDIT = { brokers: 100, topics: 2_000 };
/** Each broker has a host of its own. */
const DRAIN = { brokers: 200, topics: 400, cpuMsMax: 5_000 };
const PARTITIONS_PER_TOPIC = 50;
const RACKS = 3;
const ROUNDS = 3;
const CPU_MS_MAX = 2_000;
const PEAK_MB_MAX = 300;
const BRIEF_TOKENS_MAX = 600;

interface Layout {
  readonly name: string;
  readonly isRackAware: boolean;
  readonly minIsr: number;
  /** One in this many partitions has a replica out of sync. */
  readonly laggingOneIn?: number;
}

const LAYOUTS: readonly Layout[] = [
  { name: 'rack-aware', isRackAware: true, minIsr: 2 },
  { name: 'random, lagging', isRackAware: false, minIsr: 2, laggingOneIn: 2_000 },
  { name: 'random, min ISR 1', isRackAware: false, minIsr: 1 },
];

export const audit: Topic = {
  name: 'audit',
  compares: `quorate audit of 100,000 Kafka partitions on ${AUDIT.brokers} brokers in ${RACKS} racks, and a drain plan, including startup`,
  run: (note) =>
    withTestCommand(async (run, folder) => {
      const measureAll = async (size: Size, input: readonly string[]): Promise<Measurement[]> => {
        const racks = Array.from(
          { length: size.brokers },
          (_, broker) => `${broker},host-${broker},rack-${broker % RACKS}\n`,
        );
        await writeFile(join(folder, 'racks.csv'), `broker,host,rack\n${racks.join('')}`);
        return Array.fromAsync(LAYOUTS, async (layout) => {
          note(layout.name);
          await writeFile(join(folder, 'topics.txt'), describeTopics(layout, size));
          return measure(run, input);
        });
      };
      const measured = await measureAll(AUDIT, ['survive=["zone"]']);
      const drains = await measureAll(DRAIN, ['drain=host']);
      const check = (claim: string, field: 'cpuMs' | 'peakMb' | 'tokens', limit: number, all = measured): Check => ({
        claim,
        measured: LAYOUTS.map(({ name }, index) => `${name}: ${Math.round(all[index]?.[field] ?? Number.NaN)}`).join(
          '; ',
        ),
        holds: all.every((each) => each[field] <= limit),
      });
      return {
        rows: [],
        context: {
          repetitions: `medians of ${ROUNDS} processes`,
          ...Object.fromEntries(LAYOUTS.map(({ name }, index) => [name, measured[index]?.summary ?? ''])),
        },
        checks: [
          check(`100,000 partitions on ${AUDIT.brokers} brokers within ${CPU_MS_MAX} ms of CPU`, 'cpuMs', CPU_MS_MAX),
          check(`peak memory of at most ${PEAK_MB_MAX} MB`, 'peakMb', PEAK_MB_MAX),
          check(`a brief answer of at most ${BRIEF_TOKENS_MAX} tokens`, 'tokens', BRIEF_TOKENS_MAX),
          check(
            `a drain of ${DRAIN.brokers} hosts with 20,000 partitions within ${DRAIN.cpuMsMax} ms of CPU`,
            'cpuMs',
            DRAIN.cpuMsMax,
            drains,
          ),
        ],
      };
    }, 'call'),
};

interface Measurement {
  readonly cpuMs: number;
  readonly peakMb: number;
  readonly tokens: number;
  readonly summary: string;
}

type Size = typeof AUDIT;

async function measure(run: RunTest, question: readonly string[]): Promise<Measurement> {
  const input = ['paths=["topics.txt","racks.csv"]', ...question, 'response_format=brief'];
  const rounds = [];
  for (let round = 0; round < ROUNDS; round++) rounds.push(await run('audit_cluster', ...input));
  return {
    cpuMs: median(rounds.map(({ cpuMs }) => cpuMs)),
    peakMb: median(rounds.map(({ peakMb }) => peakMb)),
    tokens: countTokens(rounds[0]?.output ?? ''),
    summary: rounds[0]?.summary ?? '',
  };
}

/** The output of `kafka-topics --describe`. */
function describeTopics({ isRackAware, minIsr, laggingOneIn }: Layout, { brokers, topics }: Size): string {
  const prng = createPrng(1);
  const lines: string[] = [];
  for (let topic = 0; topic < topics; topic++) {
    const name = topic === 0 ? '__consumer_offsets' : `commerce.events.topic-${topic}`;
    lines.push(
      `Topic: ${name}\tTopicId: ${String(topic).padStart(22, 'A')}\tPartitionCount: ${PARTITIONS_PER_TOPIC}\tReplicationFactor: 3\tConfigs: min.insync.replicas=${minIsr}`,
    );
    for (let partition = 0; partition < PARTITIONS_PER_TOPIC; partition++) {
      const replicas: number[] = [];
      while (replicas.length < 3) {
        const broker = prng.nextInt(brokers);
        if (!replicas.some((other) => (isRackAware ? other % RACKS === broker % RACKS : other === broker)))
          replicas.push(broker);
      }
      const isr = laggingOneIn !== undefined && prng.nextInt(laggingOneIn) === 0 ? replicas.slice(0, 2) : replicas;
      lines.push(
        `\tTopic: ${name}\tPartition: ${partition}\tLeader: ${replicas[0]}\tReplicas: ${replicas.join()}\tIsr: ${isr.join()}\tElr: \tLastKnownElr: `,
      );
    }
  }
  return `${lines.join('\n')}\n`;
}
