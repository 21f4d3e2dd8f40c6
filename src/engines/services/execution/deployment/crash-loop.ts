/**
 * Detects a prefork server whose children fail at their startup. Its main process listens and starts them again without
 * end, so the only sign is a statement that each version alone sends at its startup and never afterwards.
 */
import { Counter } from '../../model/counter.ts';
import type { RolloutRun } from '../../model/rollout-run.ts';
import { type Exchange, exchangesOf, labelOf } from '../../model/schedule.ts';

/** The repetitions that are allowed beyond twice those of a whole startup. */
const SPARE_REPETITIONS = 3;

export class StartupStatements {
  private readonly counts = new Counter();
  private readonly later = new Set<string>();

  learn({ startup, events }: RolloutRun): void {
    const own = new Counter();
    for (const label of startup.map(labelOf)) this.counts.set(label, Math.max(this.counts.of(label), own.add(label)));
    for (const exchange of exchangesOf(events)) this.later.add(labelOf(exchange));
  }

  /** `sent` counts the statements since the last start or request. */
  isLoop(exchange: Exchange, sent: Counter): boolean {
    const label = labelOf(exchange);
    const usual = this.later.has(label) ? 0 : this.counts.of(label);
    return usual > 0 && sent.add(`${exchange.actor} ${exchange.service} ${label}`) > 2 * usual + SPARE_REPETITIONS;
  }
}
