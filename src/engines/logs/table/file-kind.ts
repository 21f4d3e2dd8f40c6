/** Recognizes input that is not a log, so that its words cannot produce a diagnosis. */

import { fail, renderReceived } from '../../../kernel/failure.ts';
import type { Text } from '../../../kernel/text.ts';
import { call, text } from '../../../kernel/text.ts';
import type { LogProducts } from '../input/log-call.ts';
import { TIMESTAMPED_SHARE_MIN } from '../model/thresholds.ts';
import type { SourceLog } from './source-log.ts';
import { isCrashReport } from './timeline/log-times.ts';

const DOCUMENT_NAME =
  /\.(?:md|markdown|rst|adoc|html?|xml|ya?ml|toml|ini|conf|cfg|properties|sh|py|[mc]?[jt]s|go|java|rs|tla)$/i;
const DOCUMENT_START = /^\s*(?:# \w[^\n]*\n\r?\n|# (?:HELP|TYPE) |\{\r?\n|#!\/|<\?xml|<!doctype|<html)/i;
/** A document that quotes this many known messages is an incident report, and is read as a log. */
const QUOTED_MESSAGES_MIN = 3;

/**
 * Whether the name or first line indicates documentation, configuration or source code, and the content is not
 * log-like.
 */
export function isDocument(log: SourceLog, start: string): boolean {
  const { name, lines, timestamped, recognized } = log;
  // Prose can match a known message by chance, but it has no timestamps.
  const isLogLike =
    Math.min(timestamped, recognized) >= QUOTED_MESSAGES_MIN || timestamped > lines * TIMESTAMPED_SHARE_MIN;
  return lines > 0 && !isLogLike && (DOCUMENT_NAME.test(name) || DOCUMENT_START.test(start));
}

/** A proxy or a login form answers a download with a page, which then has the name of the export. */
export function isFailedDownload({ name }: SourceLog, start: string): boolean {
  return /^\s*<(?:!doctype )?html/i.test(start) && !DOCUMENT_NAME.test(name);
}

/** Maximum length of a pasted error message. A stack trace also states its error within this many lines. */
const EXCERPT_LINES = 5;
const LEVEL_SHARE_MIN = 0.1;

/** Whether the text has a timestamp, known messages or log levels, or is too short to classify. */
export function mayBeLog({ lines, timestamped, recognized, levels }: SourceLog): boolean {
  if (lines === 0) return false;
  const withLevel = levels.warnings + levels.errors;
  return (
    timestamped > 0 ||
    recognized > lines * TIMESTAMPED_SHARE_MIN ||
    lines <= EXCERPT_LINES ||
    levels.isTelling ||
    withLevel >= lines * LEVEL_SHARE_MIN
  );
}

/** Recognizes command output in a bundle, such as a process list. A few of its lines may match known messages by chance. */
export function isCommandOutput(log: SourceLog): boolean {
  const { lines, stackLines, timestamped, recognized } = log;
  return (
    lines > 0 &&
    !isCrashReport(log) &&
    Math.max(timestamped, recognized) <= (lines - stackLines) * TIMESTAMPED_SHARE_MIN &&
    Math.min(timestamped, recognized) === 0
  );
}

export function failNotALog(name: string, reason: string, nextStep?: Text): never {
  return fail('file/unreadable', {
    message: `this is not a log: ${reason}`,
    received: renderReceived(name),
    expected: 'the log of a node as text, gzip or zstd, or a tar, tar.gz or zip archive of logs',
    nextStep: nextStep ?? 'Name the log files, or the folder that contains them.',
  });
}

const SAMPLE_LENGTH = 4096;

/** Commands whose output `audit_cluster` does not read. */
const OTHER_COMMANDS: readonly (readonly [command: string, signature: RegExp])[] = [
  ['nodetool status', /^--\s+Address\s+Load\s|^[UD][NLJM]\s+\d+\.\d+\.\d+\.\d+\s/m],
  ['rabbitmq-queues quorum_status', /Node Name.{1,80}Raft State/],
];

/** Returns undefined for a log, even if it quotes status output. */
export function describeStatusOutput(
  { lines, timestamped, recognized }: SourceLog,
  start: string,
  { statusCommandOf }: LogProducts,
): { readonly reason: string; readonly nextStep: Text } | undefined {
  if (Math.min(timestamped, recognized) > 0 || timestamped > lines * TIMESTAMPED_SHARE_MIN) return undefined;
  const sample = start.slice(0, SAMPLE_LENGTH);
  const audited = statusCommandOf(sample);
  if (audited !== undefined) {
    return {
      reason: `status output of ${audited}`,
      nextStep: text`Pass the status output to ${call('audit_cluster')}.`,
    };
  }
  const [command] = OTHER_COMMANDS.find(([, signature]) => signature.test(sample)) ?? [];
  if (command === undefined) return undefined;
  return {
    reason: `status output of ${command}`,
    nextStep: text`Pass the system, its nodes, its replication factor and the nodes that are down to ${call('analyze_quorum')}.`,
  };
}
