/**
 * Reads the effort recorded by the `note` script of an exported folder: one JSON line per command in `effort.jsonl`,
 * next to the answers.
 */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import * as z from 'zod';
import { fail } from '../../kernel/failure.ts';
import type { Effort } from './effort.ts';

const FILE = 'effort.jsonl';

const lineSchema = z.object({
  id: z.string(),
  written: z.number().min(0),
  read: z.number().min(0),
  seconds: z.number().min(0),
});

export const NOTE_SCRIPT = `#!/bin/bash
# ./note QUESTION-ID <<'END' … END: runs the commands that follow, and records how much text was written and read, and how long it took.
here=$(cd "$(dirname "$0")" && pwd)
commands=$(mktemp) output=$(mktemp)
trap 'rm -f "$commands" "$output"' EXIT
cat > "$commands"
start=$(date +%s%N)
bash "$commands" < /dev/null > "$output" 2>&1
code=$?
ms=$((($(date +%s%N) - start) / 1000000))
cat "$output"
printf '{"id":"%s","written":%d,"read":%d,"seconds":%d.%03d}\\n' "$1" "$(wc -m < "$commands")" "$(wc -m < "$output")" $((ms / 1000)) $((ms % 1000)) >> "$here/${FILE}"
exit $code
`;

/** Sums the recorded effort per question. Empty if nothing was recorded. */
export function readEffortLog(answersPath: string): Map<string, Effort> {
  const path = join(dirname(answersPath), FILE);
  const efforts = new Map<string, Effort>();
  if (!existsSync(path)) return efforts;
  for (const [index, line] of readFileSync(path, 'utf8').split('\n').entries()) {
    if (line.trim() === '') continue;
    const { id, written, read, seconds } = parseLine(path, index, line);
    const before = efforts.get(id) ?? { written: 0, read: 0, calls: 0, seconds: 0 };
    efforts.set(id, {
      written: before.written + written,
      read: before.read + read,
      calls: before.calls + 1,
      seconds: before.seconds + seconds,
    });
  }
  return efforts;
}

function parseLine(path: string, index: number, line: string): z.output<typeof lineSchema> {
  try {
    return lineSchema.parse(JSON.parse(line));
  } catch {
    return failOnLine(path, index, line);
  }
}

function failOnLine(path: string, index: number, line: string): never {
  return fail('file/unreadable', {
    message: `line ${index + 1} is not a valid effort record`,
    path,
    received: line.slice(0, 80),
    expected: '{"id":"quorum-two-nodes","written":120,"read":800,"seconds":1.5}',
    nextStep: 'Correct the line, or delete the file: answers are graded without it.',
  });
}
