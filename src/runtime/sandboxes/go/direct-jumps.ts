/**
 * Replaces the indirect jumps of Go's WebAssembly code by direct ones, in one pass over each function.
 *
 * Go nests one `block` per basic block inside a `loop`, with a `br_table` on local 0 in the innermost one. Every jump sets
 * that local and restarts the loop (cmd/internal/obj/wasm). A forward jump can instead leave the target's block, and the
 * entry and the targets of backward jumps can be tested before the table. The behavior is unchanged.
 */
import { Reader, signedLeb128, unsignedLeb128, type WasmModule } from './wasm-module.ts';

const NOP = 0x01;
const BLOCK = 0x02;
const LOOP = 0x03;
const IF = 0x04;
const END = 0x0b;
const BR = 0x0c;
const BR_IF = 0x0d;
const BR_TABLE = 0x0e;
const LOCAL_GET = 0x20;
const LOCAL_SET = 0x21;
const I32_CONST = 0x41;
const F32_CONST = 0x43;
const F64_CONST = 0x44;
const I32_EQ = 0x46;
const PREFIX = 0xfc;

/** A longer chain of comparisons would be slower than the table. */
const TESTED_TARGETS_MAX = 8;

/** The number of integer immediates by opcode, or -1 for an instruction that this pass does not know. */
const IMMEDIATES = new Int8Array(256)
  .fill(-1)
  .fill(0, 0x00, 0x06) // unreachable to else
  .fill(1, BLOCK, IF + 1)
  .fill(0, END, END + 1)
  .fill(1, BR, BR_IF + 1)
  .fill(0, 0x0f, 0x10) // return
  .fill(1, 0x10, 0x11) // call
  .fill(2, 0x11, 0x12) // call_indirect
  .fill(0, 0x1a, 0x1c) // drop and select
  .fill(1, LOCAL_GET, 0x25) // locals and globals
  .fill(2, 0x28, 0x3f) // loads and stores
  .fill(1, 0x3f, F32_CONST) // memory size and integer constants
  .fill(0, F32_CONST, 0xc5); // arithmetic
/** The same after `PREFIX`: saturating truncations and bulk memory. */
const PREFIXED_IMMEDIATES: readonly number[] = [0, 0, 0, 0, 0, 0, 0, 0, 2, 1, 2, 1];

interface Dispatch {
  /** The nesting depth of the `br_table`, and that of the loop's body, or 0 without a loop. */
  readonly depth: number;
  readonly loopDepth: number;
  /** The label for each value of local 0. */
  readonly labels: readonly number[];
}

export function useDirectJumps(module: WasmModule): void {
  for (const index of module.names.keys()) {
    const code = module.code(index);
    const reader = new Reader(code);
    // A function may first copy the stack pointer to a local.
    if (code[0] === 0x23 && code[2] === LOCAL_SET) reader.offset = 4;
    let [depth, loopDepth] = [0, 0];
    for (; code[reader.offset] === BLOCK || code[reader.offset] === LOOP; reader.offset += 2) {
      depth++;
      if (code[reader.offset] === LOOP) loopDepth = depth;
    }
    const start = reader.offset;
    if (!usesResumeBlock(code, start, LOCAL_GET, BR_TABLE)) continue;
    reader.offset += 3;
    const labels: number[] = [];
    for (let count = reader.integer(); count >= 0; count--) labels.push(reader.integer());
    const tests: number[] = [];
    for (const target of rewriteJumps(code, reader, { depth, loopDepth, labels }))
      tests.push(
        LOCAL_GET,
        0,
        I32_CONST,
        ...signedLeb128(target),
        I32_EQ,
        BR_IF,
        ...unsignedLeb128(labels[target] ?? 0),
      );
    module.setCode(index, code.subarray(0, start), tests, code.subarray(start));
  }
}

function usesResumeBlock(code: Buffer, offset: number, access: number, next: number): boolean {
  return code[offset] === access && code[offset + 1] === 0 && code[offset + 2] === next;
}

/** Rewrites the forward jumps in place, up to any unknown instruction. Returns the entry and targets of backward jumps. */
function rewriteJumps(code: Buffer, reader: Reader, dispatch: Dispatch): Set<number> {
  const targets = new Set([0]);
  let { depth } = dispatch;
  // The blocks of the dispatch up to this depth have not ended yet.
  let openDepth = depth;
  while (dispatch.loopDepth > 0 && depth >= dispatch.loopDepth) {
    const start = reader.offset++;
    const opcode = code[start] ?? END;
    if (opcode === END) openDepth = Math.min(openDepth, --depth);
    else if (opcode >= BLOCK && opcode <= IF) depth++;
    if (opcode !== I32_CONST) {
      if (skipImmediates(opcode, reader)) continue;
      break;
    }
    const target = reader.integer();
    if (!usesResumeBlock(code, reader.offset, LOCAL_SET, BR)) continue;
    reader.offset += 3;
    const label = dispatch.labels[target];
    if (depth - reader.integer() !== dispatch.loopDepth || label === undefined) continue;
    const targetDepth = dispatch.depth - label;
    if (targetDepth <= openDepth) overwriteJump(code, start, reader.offset, depth - targetDepth);
    else if (targets.size < TESTED_TARGETS_MAX) targets.add(target);
  }
  return targets;
}

function skipImmediates(opcode: number, reader: Reader): boolean {
  const count = (opcode === PREFIX ? PREFIXED_IMMEDIATES[reader.integer()] : IMMEDIATES[opcode]) ?? -1;
  for (let index = 0; index < count; index++) reader.integer();
  if (opcode === F32_CONST) reader.offset += 4;
  if (opcode === F64_CONST) reader.offset += 8;
  return count >= 0;
}

function overwriteJump(code: Buffer, start: number, end: number, label: number): void {
  const immediate = unsignedLeb128(label);
  code[start] = BR;
  for (let offset = start + 1; offset < end; offset++) code[offset] = immediate[offset - start - 1] ?? NOP;
}
