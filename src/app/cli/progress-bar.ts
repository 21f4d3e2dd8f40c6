/** A progress bar on standard error, shown only on a terminal and only for long-running work. */
import type { CallOptions } from '../../runtime/threads/tool-executor.ts';
import { padEnd, widthOf, withoutControls } from './render/wrap.ts';
import type { Output, Terminal } from './terminal.ts';

/** Delay before the bar appears. */
const SHOW_DELAY_MS = 400;
const BAR_COLUMNS = 24;
/** A shorter bar would be useless. */
const BAR_COLUMNS_MIN = 4;
const COLUMNS_DEFAULT = 80;

export interface ProgressBar {
  /** Absent if there is no terminal, so that tools need not report. */
  readonly report: CallOptions['progress'];
  /** Removes the bar; call it before writing anything else. */
  readonly clear: () => void;
}

export function createProgressBar({ err, nowMs }: Pick<Terminal, 'err' | 'nowMs'>): ProgressBar {
  if (!err.isTerminal) return { report: undefined, clear: () => {} };
  const startMs = nowMs();
  let isVisible = false;
  return {
    report: (done, total, message) => {
      if (nowMs() - startMs < SHOW_DELAY_MS) return;
      isVisible = true;
      err.write(`\r${barLine(done, total, message, err)}`);
    },
    clear: () => {
      if (isVisible) err.write('\r\u001b[2K');
      isVisible = false;
    },
  };
}

/** The message takes precedence over the bar on a narrow terminal. */
function barLine(done: number, total: number, message: string, { columns = COLUMNS_DEFAULT }: Output): string {
  const fraction = total > 0 ? Math.min(1, Math.max(0, done / total)) : 0;
  const text = `${String(Math.floor(fraction * 100)).padStart(3)} %  ${withoutControls(message).split('\n')[0]}`;
  const available = columns - 2 - widthOf(text);
  const barColumns = available < BAR_COLUMNS_MIN ? 0 : Math.min(available, BAR_COLUMNS);
  const filled = Math.round(fraction * barColumns);
  const bar = '█'.repeat(filled) + '░'.repeat(barColumns - filled);
  const line = barColumns === 0 ? text.trimStart() : `${bar} ${text}`;
  return padEnd(line.slice(0, columns - 1), columns - 1);
}

/** Unlike the progress bar, notices also go to a pipe. */
export function noticeWriter({ err }: Terminal, bar: ProgressBar): (text: string) => void {
  return (text) => {
    bar.clear();
    err.write(`${withoutControls(text)}\n`);
  };
}
