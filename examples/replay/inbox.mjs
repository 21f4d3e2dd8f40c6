/** Delivers numbered messages once and in order. It has a bug. */
export class Inbox {
  buffered = [];
  delivered = [];

  receive(number) {
    if (number <= this.delivered.length || number === this.buffered.at(-1)) return;
    this.buffered.push(number);
    this.buffered.sort((a, b) => a - b);
  }

  deliver() {
    if (this.buffered[0] === this.delivered.length + 1) this.delivered.push(this.buffered.shift());
  }
}
