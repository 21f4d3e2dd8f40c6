/** Decides whether Kafka output covers the whole cluster. Output that is cut between two topics is well-formed. */
import { type Account, type Damage, missingRows } from '../../../engines/audit/status/account.ts';
import { isClientMessage, isDecoration } from '../../../engines/audit/status/noise.ts';
import { matchingLines, type Source } from '../../../engines/audit/status/source.ts';
import { excerpt, type Findings } from '../../../engines/audit/status/status-format.ts';
import { plural } from '../../../kernel/format.ts';
import type { PartitionsByTopic, Topic, TopicListing } from './topic-listing.ts';

export const OFFSETS_TOPIC = '__consumer_offsets';
const FILTER_OPTION = /--(?:topic|topic-id|exclude-internal)\b/;
const TOPIC_NAME = /^\s*([\w.-]{1,249})\s*$/;
const COMMAND_DISTANCE_MAX = 20;

export function reportCoverage(sources: readonly Source[], listing: TopicListing, findings: Findings): Account {
  const { topics, partitions } = listing;
  const unused = missingPartitions(topics, partitions);
  const names = new Set([...topics.keys(), ...partitions.keys()]);
  if (names.size === 0) {
    findings.scopes.push({
      gap: 'The output shows no partitions. Add kafka-topics --describe.',
      covered: 'the controller quorum',
    });
    return { unused, unproven: [] };
  }
  const covered = names.size === 1 ? `topic ${excerpt([...names].join())}` : `the ${names.size} listed topics`;
  const listed = readTopicList(sources, names);
  const isListComplete = [...names].every((name) => listed.has(name));
  const gap =
    missingConfigs(topics) ??
    missingTopics(names, listed) ??
    (isListComplete ? undefined : signOfFilter(sources, names));
  if (gap !== undefined) findings.scopes.push({ gap, covered });
  else if (!isListComplete) findings.scopes.push({ covered });
  const count = [...partitions.values()].reduce((sum, { length }) => sum + length, 0);
  const groups = plural(count, 'listed partition');
  if (!isListComplete) return { unused, unproven: [{ groups, confirmWith: 'kafka-topics --list' }] };
  return { unused, unproven: [...topics.values()].some(({ mayBeClipped }) => mayBeClipped) ? [{ groups }] : [] };
}

function missingConfigs(topics: ReadonlyMap<string, Topic>): string | undefined {
  return [...topics.values()].every(({ hasConfigs }) => hasConfigs)
    ? undefined
    : 'kcat does not show min.insync.replicas, which can stop writes sooner. Pass kafka-topics --describe instead.';
}

function missingTopics(described: ReadonlySet<string>, listed: ReadonlySet<string>): string | undefined {
  const [first, ...others] = [...listed].filter((name) => !described.has(name));
  if (first === undefined) return undefined;
  return `kafka-topics --list also has ${excerpt(first)}${others.length === 0 ? '' : ` and ${plural(others.length, 'other topic')}`}. Describe all topics.`;
}

function signOfFilter(sources: readonly Source[], names: ReadonlySet<string>): string | undefined {
  const remedy = 'Describe all topics, or, if there are no others, add the command kafka-topics --list and its output.';
  if (!names.has(OFFSETS_TOPIC))
    return `The output lacks ${OFFSETS_TOPIC}. Consumer groups stop if their partition of it is unavailable. ${remedy}`;
  const isFiltered =
    [...names].every((name) => name.startsWith('__')) ||
    matchingLines(sources, /--describe\b/).some(({ text }) => FILTER_OPTION.test(text));
  return isFiltered ? `The output seems to be filtered by topic. ${remedy}` : undefined;
}

/** Reads the blocks of bare names that follow the command or include a described topic. */
function readTopicList(sources: readonly Source[], described: ReadonlySet<string>): ReadonlySet<string> {
  const names = new Set<string>();
  for (const start of matchingLines(sources, TOPIC_NAME)) {
    const { source, index } = start;
    if (source.isRead[index] === 1 || isDecoration(start.text)) continue;
    const isName = (text: string | undefined): boolean => TOPIC_NAME.test(text ?? '') && !isDecoration(text ?? '');
    if (isName(source.lines[index - 1])) continue;
    let end = index + 1;
    while (isName(source.lines[end])) end++;
    const block = source.lines.slice(index, end).map((text) => text.trim());
    const above = source.lines.slice(Math.max(0, index - COMMAND_DISTANCE_MAX), index);
    const command = above.findLast((text) => !/^\s*(?:```.*)?$/.test(text) && !isClientMessage(text)) ?? '';
    const followsCommand = /kafka-topics.*--list\b/.test(command);
    // A single name next to a row may be a title, or the rest of a wrapped line.
    const isApart = block.length > 1 || (source.isRead[index - 1] !== 1 && source.isRead[end] !== 1);
    if (!followsCommand && !(isApart && block.some((name) => described.has(name)))) continue;
    source.isRead.fill(1, index, end);
    if (!(followsCommand && FILTER_OPTION.test(command))) for (const name of block) names.add(name);
  }
  return names;
}

function missingPartitions(topics: ReadonlyMap<string, Topic>, partitions: PartitionsByTopic): Damage[] {
  const countOf = (topic: string): number => partitions.get(topic)?.length ?? 0;
  const missing: Damage[] = [];
  const [first, ...others] = [...topics.values()].filter(({ name, partitions: all }) => countOf(name) < all);
  if (first !== undefined) {
    const more = others.length > 0 ? `, and ${plural(others.length, 'other topic')} lack some too` : '';
    missing.push(
      missingRows(
        `The output has ${countOf(first.name)} of the ${first.partitions} partitions of ${first.name}${more}`,
      ),
    );
  }
  const headless = [...partitions.keys()].find((name) => !topics.has(name));
  if (headless !== undefined)
    missing.push({
      what: `The line with the partition count and configs of ${headless} is missing`,
      remedy: 'run kafka-topics --describe without filters',
    });
  return missing;
}
