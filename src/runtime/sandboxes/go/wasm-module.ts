/** Reads and edits the sections of a WebAssembly module: https://webassembly.github.io/spec/core/binary/modules.html */
import { invariant } from '../../../kernel/invariant.ts';

const SECTION = { custom: 0, import: 2, global: 6, export: 7, element: 9, code: 10 } as const;
const EXPORT_KIND = { function: 0, global: 3 } as const;
const HEADER_BYTES = 8;
const FUNCTION_NAMES = 1;

export const CALL = 0x10;
const VALUE_TYPE = { i32: 0x7f, i64: 0x7e } as const;

export function unsignedLeb128(value: number): number[] {
  return value < 0x80 ? [value] : [(value & 0x7f) | 0x80, ...unsignedLeb128(value >>> 7)];
}

/** Encodes a safe non-negative integer. */
export function signedLeb128(value: number): number[] {
  return value < 0x40 ? [value] : [(value % 0x80) | 0x80, ...signedLeb128(Math.floor(value / 0x80))];
}

export class Reader {
  offset = 0;
  private readonly bytes: Buffer;

  constructor(bytes: Buffer) {
    this.bytes = bytes;
  }

  get isAtEnd(): boolean {
    return this.offset >= this.bytes.length;
  }

  integer(): number {
    let value = 0;
    for (let scale = 1; ; scale *= 0x80) {
      const byte = this.bytes[this.offset++] ?? 0;
      value += (byte & 0x7f) * scale;
      if (byte < 0x80) return value;
    }
  }

  /** Reads a length, and then that many bytes. */
  sized(): Buffer {
    const length = this.integer();
    this.offset += length;
    return this.bytes.subarray(this.offset - length, this.offset);
  }

  vector<Item>(readItem: () => Item): Item[] {
    return Array.from({ length: this.integer() }, readItem);
  }
}

interface Section {
  readonly id: number;
  content: Buffer;
}

function sized(bytes: Buffer): Buffer[] {
  return [Buffer.from(unsignedLeb128(bytes.length)), bytes];
}

/** A module as the Go linker writes it: it imports only functions, and one element segment lists all the others. */
export class WasmModule {
  /** The imported functions by index, as `module.name`. */
  readonly imports: readonly string[];
  /** The names of the defined functions by index. */
  readonly names = new Map<number, string>();
  private readonly header: Buffer;
  private readonly sections: Section[] = [];
  private readonly bodies: Buffer[];

  constructor(bytes: Buffer) {
    this.header = bytes.subarray(0, HEADER_BYTES);
    const reader = new Reader(bytes.subarray(HEADER_BYTES));
    while (!reader.isAtEnd) this.sections.push({ id: reader.integer(), content: reader.sized() });

    const imports = this.read(SECTION.import);
    this.imports = imports.vector(() => {
      const name = `${imports.sized().toString()}.${imports.sized().toString()}`;
      // The kind and the type index follow.
      imports.integer();
      imports.integer();
      return name;
    });
    const code = this.read(SECTION.code);
    this.bodies = code.vector(() => code.sized());
    for (const { id, content } of this.sections) if (id === SECTION.custom) this.readNames(new Reader(content));
  }

  get globalCount(): number {
    return this.read(SECTION.global).integer();
  }

  /** The index of a defined function in the table of indirect calls. */
  tableIndex(index: number): number {
    const elements = this.read(SECTION.element);
    // The segment count, the table and the opcode `i32.const` precede the offset.
    for (let skipped = 0; skipped < 3; skipped++) elements.integer();
    return elements.integer() + index - this.imports.length;
  }

  /** The instructions of a function, including the final `end`. */
  code(index: number): Buffer {
    return this.split(index)[1];
  }

  /** The index of the function whose call follows the first occurrence of `prefix` in a function's code. */
  calleeAfter(index: number, prefix: readonly number[]): number | undefined {
    const code = this.code(index);
    const offset = code.indexOf(Buffer.from([...prefix, CALL]));
    return offset < 0 ? undefined : new Reader(code.subarray(offset + prefix.length + 1)).integer();
  }

  setCode(index: number, ...parts: readonly (Buffer | readonly number[])[]): void {
    const code = parts.map((part) => (part instanceof Uint8Array ? part : Buffer.from(part)));
    this.bodies[index - this.imports.length] = Buffer.concat([this.split(index)[0], ...code]);
  }

  /** Adds a mutable global that starts at zero, and returns its index. */
  addGlobal(type: keyof typeof VALUE_TYPE): number {
    const constant = type === 'i32' ? 0x41 : 0x42;
    return this.append(SECTION.global, Buffer.from([VALUE_TYPE[type], 1, constant, 0, 0x0b]));
  }

  addExport(name: string, kind: keyof typeof EXPORT_KIND, index: number): void {
    const target = Buffer.from([EXPORT_KIND[kind], ...unsignedLeb128(index)]);
    this.append(SECTION.export, Buffer.concat([...sized(Buffer.from(name)), target]));
  }

  encode(): Buffer {
    const count = Buffer.from(unsignedLeb128(this.bodies.length));
    this.section(SECTION.code).content = Buffer.concat([count, ...this.bodies.flatMap(sized)]);
    const sections = this.sections.flatMap(({ id, content }) => [Buffer.from([id]), ...sized(content)]);
    return Buffer.concat([this.header, ...sections]);
  }

  private section(id: number): Section {
    const section = this.sections.find((candidate) => candidate.id === id);
    invariant(section !== undefined, 'a Go module has every standard section');
    return section;
  }

  private read(id: number): Reader {
    return new Reader(this.section(id).content);
  }

  private readNames(custom: Reader): void {
    if (custom.sized().toString() !== 'name' || custom.integer() !== FUNCTION_NAMES) return;
    const names = new Reader(custom.sized());
    names.vector(() => this.names.set(names.integer(), names.sized().toString()));
  }

  /** Splits a function's body into its local declarations and its instructions. */
  private split(index: number): [Buffer, Buffer] {
    const body = this.bodies[index - this.imports.length];
    invariant(body !== undefined, 'the function is defined in the module');
    const locals = new Reader(body);
    locals.vector(() => [locals.integer(), locals.integer()]);
    return [body.subarray(0, locals.offset), body.subarray(locals.offset)];
  }

  /** Appends an item to a section's vector, and returns its index. */
  private append(id: number, item: Buffer): number {
    const section = this.section(id);
    const reader = new Reader(section.content);
    const count = reader.integer();
    const items = section.content.subarray(reader.offset);
    section.content = Buffer.concat([Buffer.from(unsignedLeb128(count + 1)), items, item]);
    return count;
  }
}
