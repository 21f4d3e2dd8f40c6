/** Matches the driver calls that one actor has logged with the statements that arrive at its proxies. */
import type { SourceLocation, Statement } from '../../../../kernel/services/statement.ts';

/** Calls such as `BEGIN` never become a held statement. */
const CALLS_MAX = 500;
const PLACEHOLDER = /%(?:\(\w+\))?[sbt]|%%|\$\d+|\?/;

interface Call {
  /** The text between the placeholders. */
  readonly fragments: readonly string[];
  /** The innermost first. */
  readonly frames: readonly SourceLocation[];
}

export class PendingCalls {
  private calls: Call[] = [];

  /** `call` is SQL, an HTTP method with a path, or the first words of a Redis or MongoDB command. */
  add(call: string | readonly string[], frames: readonly SourceLocation[]): void {
    const fragments = typeof call === 'string' ? normalize(call).split(PLACEHOLDER) : [normalize(redisTemplate(call))];
    if (this.calls.push({ fragments, frames }) > CALLS_MAX) this.calls.shift();
  }

  /** Returns the innermost frames on which all calls that could have sent the statement agree. */
  take({ text, template }: Pick<Statement, 'text' | 'template'>): readonly SourceLocation[] {
    // The bound values follow the SQL in brackets.
    const forms = [text, text.replace(/ \[.*/, ''), template].map(normalize);
    const matches = this.calls.filter(({ fragments }) => forms.some((form) => containsInOrder(form, fragments)));
    const agreeAt = (depth: number): boolean =>
      new Set(matches.map(({ frames }) => JSON.stringify(frames[depth]))).size === 1;
    const isCertain = agreeAt(0);
    const onePerCommand = new Map(matches.map((call) => [call.fragments.join(), call]));
    const used = new Set(isCertain ? onePerCommand.values() : matches);
    this.calls = this.calls.filter((call) => !used.has(call));
    const { frames = [] } = matches[0] ?? {};
    const end = frames.findIndex((_, depth) => !agreeAt(depth));
    return end < 0 ? frames : frames.slice(0, end);
  }
}

function redisTemplate([name = '', first = '', , firstKey = '']: readonly string[]): string {
  return /^eval/i.test(name) ? `EVAL ${firstKey}` : `${name} ${first}`;
}

/** The semicolons anchor a match at the ends of a command. */
function normalize(text: string): string {
  return `;${text.replaceAll(/\s+/g, '').replace(/;$/, '').toLowerCase()};`;
}

function containsInOrder(text: string, fragments: readonly string[]): boolean {
  let position = 0;
  return fragments.every((fragment) => {
    const index = text.indexOf(fragment, position);
    position = index + fragment.length;
    return index >= 0;
  });
}
