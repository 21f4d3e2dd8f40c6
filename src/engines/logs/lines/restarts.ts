/**
 * Infers restarts without recognizing the messages: after a silence, a writer repeats lines from the beginning of its
 * log that have rarely appeared since.
 */
import { BEGINNING_LINES, REPEATED_LINES_MIN, RESTART_SILENCE_MIN_MS } from '../thresholds.ts';

export interface Restart {
  readonly line: number;
  readonly atMs: number;
}

export class RestartDetector {
  private readonly initialShapes = new Set<number>();
  private linesRead = 0;
  private restarts = 0;
  private candidate: Restart | undefined;
  private linesLeft = 0;
  private matches = 0;

  /** Whether the line after a silence of this length must be passed to `next`. */
  isWatching(silentMs: number): boolean {
    return this.linesLeft > 0 || silentMs >= RESTART_SILENCE_MIN_MS || this.linesRead < BEGINNING_LINES;
  }

  /**
   * Processes a line and returns the restart that it confirms, if any. `shape` is NaN if the line cannot be a startup
   * message, and `count` is the number of occurrences of the shape so far.
   */
  next(shape: number, count: number, line: number, atMs: number, silentMs: number): Restart | undefined {
    if (this.linesRead < BEGINNING_LINES) {
      this.linesRead++;
      if (!Number.isNaN(shape)) this.initialShapes.add(shape);
      return undefined;
    }
    if (silentMs >= RESTART_SILENCE_MIN_MS) {
      this.candidate = { line, atMs };
      this.linesLeft = BEGINNING_LINES;
      this.matches = 0;
    }
    if (this.linesLeft === 0) return undefined;
    this.linesLeft--;
    // Most shapes are frequent, so the count check avoids the set lookup.
    if (count > this.restarts + 2 || !this.initialShapes.has(shape) || ++this.matches < REPEATED_LINES_MIN)
      return undefined;
    this.linesLeft = 0;
    this.restarts++;
    return this.candidate;
  }
}
