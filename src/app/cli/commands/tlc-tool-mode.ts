/** Frames the output for `-tool`, with the message codes of `tlc2.output.EC` and the severities of `tlc2.output.MP`. */

const NONE = 0;
const ERROR = 1;
const STATE = 4;

/** The first line of each kind of message. The first match applies, and other lines continue the message before them. */
const MESSAGES: readonly (readonly [firstLine: RegExp, code: number, severity: number])[] = [
  [/^Error: Assumption /, 2104, ERROR],
  [/^Error: Invariant .* by the initial state:$/, 2107, ERROR],
  [/^Error: Property .* by the initial state:$/, 2108, ERROR],
  [/^Error: Invariant /, 2110, ERROR],
  [/^Error: Action property /, 2112, ERROR],
  [/^Error: Deadlock reached/, 2114, ERROR],
  [/^Error: Temporal property /, 2116, ERROR],
  [/^Error: The behavior up to this point/, 2121, ERROR],
  [/^Error: The first argument of Assert/, 2132, ERROR],
  [/^Error: The following behavior/, 2264, ERROR],
  [/^Error: Parsing or semantic analysis/, 3002, ERROR],
  [/^Error: /, 1000, ERROR],
  [/^State \d+: Stuttering/, 2218, STATE],
  [/^State \d+: /, 2217, STATE],
  [/^Back to state /, 2122, STATE],
  [/^Model checking completed/, 2193, NONE],
  [/^\d+ states generated/, 2199, NONE],
  [/^The depth of the complete/, 2194, NONE],
  [/^The number of states generated/, 2210, NONE],
  [/^Finished in /, 2186, NONE],
  // The coverage lines lack fields that a parser of TLC's own would expect.
  [/^(?:quorate: |Stopped by |<\S+ line \d+ of module )/, 1000, NONE],
];

export function frameMessages(text: string): string {
  const messages: { code: number; severity: number; lines: string[] }[] = [];
  for (const line of text.split('\n')) {
    const [, code, severity = NONE] = MESSAGES.find(([firstLine]) => firstLine.test(line)) ?? [];
    if (code === undefined) messages.at(-1)?.lines.push(line);
    else {
      const first = line.replace(/^(?:Error:|State) /, '').replace(/^(Back to state) (\d+)/, '$2: $1');
      messages.push({ code, severity, lines: [first] });
    }
  }
  return messages
    .flatMap(({ code, severity, lines }) => [
      `@!@!@STARTMSG ${code}:${severity} @!@!@`,
      ...lines,
      `@!@!@ENDMSG ${code} @!@!@`,
    ])
    .join('\n');
}
