/**
 * That a process started again, known by its lines and not by their meaning: after a silence a writer says again what
 * its log began with, and has hardly said since.
 */
import { BEGINNING_LINES, RESTART_SILENCE_MIN_MS, SAME_BEGINNING_MIN } from '../thresholds.ts';

export interface Restart {
  readonly line: number;
  readonly atMs: number;
}

export class Restarts {
  private readonly first = new Set<number>();
  private read = 0;
  private restarts = 0;
  private candidate: Restart | undefined;
  private left = 0;
  private same = 0;

  /** Whether a line that follows such a silence may tell anything; no other need be taken. */
  isWatching(silentMs: number): boolean {
    return this.left > 0 || silentMs >= RESTART_SILENCE_MIN_MS || this.read < BEGINNING_LINES;
  }

  /**
   * Takes a line with its shape and how often that was seen, or NaN for one that is of no start; returns the restart
   * that is certain with it.
   */
  next(shape: number, count: number, line: number, atMs: number, silentMs: number): Restart | undefined {
    if (this.read < BEGINNING_LINES) {
      this.read++;
      if (!Number.isNaN(shape)) this.first.add(shape);
      return undefined;
    }
    if (silentMs >= RESTART_SILENCE_MIN_MS) {
      this.candidate = { line, atMs };
      this.left = BEGINNING_LINES;
      this.same = 0;
    }
    if (this.left === 0) return undefined;
    this.left--;
    // Most lines are frequent, and need no search.
    if (count > this.restarts + 2 || !this.first.has(shape) || ++this.same < SAME_BEGINNING_MIN) return undefined;
    this.left = 0;
    this.restarts++;
    return this.candidate;
  }
}
