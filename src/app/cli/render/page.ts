/** The output surface for text: its width and color support. */
import { styleText } from 'node:util';
import type { Output } from '../terminal.ts';

export type TextStyle = 'heading' | 'label' | 'faint' | 'good' | 'bad' | 'warning';

export interface Page {
  readonly columns: number;
  readonly paint: (style: TextStyle, text: string) => string;
}

/** Longer lines are hard to read, however wide the window is. */
const COLUMNS_MAX = 110;
const COLUMNS_MIN = 40;
const COLUMNS_DEFAULT = 100;

const FORMATS = {
  heading: ['bold', 'underline'],
  label: ['cyan'],
  faint: ['dim'],
  good: ['bold', 'green'],
  bad: ['bold', 'red'],
  warning: ['bold', 'yellow'],
} as const satisfies Record<TextStyle, readonly string[]>;

export function pageFor(output: Output, environment: Readonly<Record<string, string | undefined>>): Page {
  const columns = output.columns ?? (Number.parseInt(environment.COLUMNS ?? '', 10) || COLUMNS_DEFAULT);
  const useColor = shouldUseColor(output, environment);
  return {
    columns: Math.min(COLUMNS_MAX, Math.max(COLUMNS_MIN, columns)),
    // Color is decided from the injected stream and environment; Node would check the process's own.
    paint: (style, text) => (useColor ? styleText([...FORMATS[style]], text, { validateStream: false }) : text),
  };
}

/** https://no-color.org, and its counterpart FORCE_COLOR. */
function shouldUseColor({ isTerminal }: Output, environment: Readonly<Record<string, string | undefined>>): boolean {
  if ((environment.NO_COLOR ?? '') !== '') return false;
  if ((environment.FORCE_COLOR ?? '') !== '') return environment.FORCE_COLOR !== '0';
  return isTerminal && environment.TERM !== 'dumb';
}
