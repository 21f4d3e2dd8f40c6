/** Decides for the lines of one writer whether each begins a record, or continues the one before it. */

import { isException, severityOf } from '../syntax/level.ts';
import { hasInnerTime } from '../syntax/line-head.ts';
import { mentionsFailure } from '../syntax/vocabulary.ts';
import type { DecodedLine } from './decoded-line.ts';

/** A program writes all lines of a record at once, but a collector may date each of them. */
const RECORD_SPAN_MS = 1000;

/** A command that a server runs writes its error between the server's own records. */
const COMMAND_ERROR = /^[a-z][\w./-]{1,40}: (?:cannot|can't|could not|failed|unable) /;

/** Rails 5 logs an exception as four messages: an empty one, the exception, another empty one, and the frames. */
const RAILS = { opening: /FATAL -- :(?: \[[^\]]*\])*\s*$/, furtherParts: 3 };

export class RecordBoundary {
  private isOpen = false;
  private program = '';
  /** The time of the record's last line that has one, by the collector's clock if there is one. */
  private lastMs = Number.NaN;
  /** The program dates its records, so a line without a timestamp is not a record of its own. */
  private isDated = false;
  private isJson = false;
  private isAlarming = false;
  private isInStackTrace = false;
  /** A line of the record has no timestamp, so the logger does not repeat its prefix. */
  private hasBareLine = false;
  /** The first line of the record, if no exception can belong to it by its level. */
  private routineText: string | undefined;
  /** The last line that has text ended a stack trace. */
  private isAfterTrace = false;
  private isAfterBlank = false;
  private missingParts = 0;

  continues(line: DecodedLine): boolean {
    const { head } = line;
    const { stackPart, isCrash, object, text } = line.kind.shape;
    const ms = head.hasCollectorTime ? head.collectorTime.ms : head.hasTimestamp ? head.timestamp.ms : this.lastMs;
    const isContinued = this.isOpen && this.belongsToRecord(line, ms - this.lastMs);
    this.lastMs = ms;
    this.isAfterBlank = text === '';
    this.hasBareLine = isContinued && (this.hasBareLine || !head.hasTimestamp);
    if (isContinued) {
      this.missingParts--;
      if (stackPart !== undefined && /\p{L}/u.test(text))
        this.isAfterTrace = this.isInStackTrace ? stackPart === 'exception' : /^\s*(?:at |\.\.\. )/.test(text);
      if (stackPart === 'traceback' || stackPart === 'exception') this.routineText = undefined;
      if (stackPart === 'traceback' || stackPart === 'exception') this.isInStackTrace = stackPart === 'traceback';
      return true;
    }
    this.isOpen = true;
    this.program = head.program;
    // A program that logs JSON writes plain text only when it crashes.
    this.isDated =
      (head.hasTimestamp && !hasInnerTime(head)) ||
      (object === undefined && (this.isJson || (this.isDated && stackPart !== undefined)));
    this.isJson = object !== undefined;
    this.isAlarming = severityOf(line.level) > 0;
    this.routineText = this.isAlarming || isCrash || stackPart !== undefined ? undefined : text;
    this.isAfterTrace = false;
    this.missingParts = line.level === 'fatal' && RAILS.opening.test(text) ? RAILS.furtherParts : 0;
    this.isInStackTrace = isCrash || stackPart === 'traceback';
    return false;
  }

  /** `elapsedMs` is NaN in a log without timestamps. */
  private belongsToRecord({ head, kind, groups, envelopes, level }: DecodedLine, elapsedMs: number): boolean {
    const { stackPart, isCrash, beginsWithLevel, object, statePatterns, text } = kind.shape;
    const isOtherProgram = head.program !== this.program && head.program !== '';
    if (object !== undefined || Math.abs(elapsedMs) > RECORD_SPAN_MS || isOtherProgram) return false;
    // A collector dates each line, so an entry with a level and without its time is a program's own record.
    if (!head.hasCollectorTime && envelopes.some(({ keys }) => keys.level !== undefined)) return false;
    if (stackPart === 'frame') return !this.isJson || head.messageAt === head.end;
    if (this.isJson) return false;
    if (head.hasTimestamp) {
      if (this.missingParts > 0 && level === 'fatal' && !this.hasBareLine) return true;
      // Some loggers repeat their prefix on every line of a trace.
      const isTrace = this.isInStackTrace || (stackPart !== undefined && this.isAlarming);
      return isTrace && elapsedMs === 0 && !this.hasBareLine;
    }
    if (isCrash) return this.isAlarming;
    if (stackPart !== undefined) return this.ownsException(text);
    if (head.hasCollectorTime && statePatterns.length > 0) return false;
    if (!this.isAlarming && !this.isInStackTrace && COMMAND_ERROR.test(text)) return false;
    return (this.isDated || this.isInStackTrace) && !beginsWithLevel && groups === undefined;
  }

  /** A runtime prints an uncaught exception without a time, after whatever was logged last. */
  private ownsException(exception: string): boolean {
    const { routineText: text } = this;
    // Spring Boot writes an empty line between a message and its exception.
    if (!this.isAfterTrace && this.isAfterBlank && isException(exception)) return true;
    return !this.isAfterTrace && (text === undefined || /exception|:\s*$/i.test(text) || mentionsFailure(text));
  }
}
