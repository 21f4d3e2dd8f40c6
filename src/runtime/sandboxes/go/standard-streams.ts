/** The standard streams of a simulated Go process. */

const NEWLINE = 0x0a;

/** The bytes that the process has not read yet. */
export class InputQueue {
  isClosed = false;
  private readonly chunks: Buffer[] = [];

  /** Whether a read would have to wait. At the end of the input, it returns 0 instead. */
  get wouldBlock(): boolean {
    return this.chunks.length === 0 && !this.isClosed;
  }

  pushLine(line: string): void {
    if (!this.isClosed) this.chunks.push(Buffer.from(`${line}\n`));
  }

  /** Moves as many bytes as fit into `target`, as a pipe does, and returns their number. */
  read(target: Buffer): number {
    let length = 0;
    for (let chunk = this.chunks[0]; chunk !== undefined && length < target.length; chunk = this.chunks[0]) {
      const copied = chunk.copy(target, length);
      length += copied;
      if (copied === chunk.length) this.chunks.shift();
      else this.chunks[0] = chunk.subarray(copied);
    }
    return length;
  }
}

/** Splits the written bytes into lines. A write may end within a line or a UTF-8 sequence. */
export class LineSplitter {
  private partial: Buffer[] = [];
  private readonly emit: (line: string) => void;

  constructor(emit: (line: string) => void) {
    this.emit = emit;
  }

  write(bytes: Buffer): void {
    let start = 0;
    for (let end = bytes.indexOf(NEWLINE); end >= 0; end = bytes.indexOf(NEWLINE, start)) {
      if (this.partial.length === 0) {
        this.emit(bytes.toString('utf8', start, end));
      } else {
        if (end > start) this.partial.push(bytes.subarray(start, end));
        this.flush();
      }
      start = end + 1;
    }
    if (start < bytes.length) this.partial.push(Buffer.from(bytes.subarray(start)));
  }

  /** Emits the unfinished line, if there is one. */
  flush(): void {
    const [first, second] = this.partial;
    if (first === undefined) return;
    const line = second === undefined ? first : Buffer.concat(this.partial);
    this.partial = [];
    this.emit(line.toString());
  }
}
