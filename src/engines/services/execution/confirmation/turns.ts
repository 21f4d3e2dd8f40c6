/** Runs the tasks that share a key one after the other. */
export class Turns {
  private readonly last = new Map<string, Promise<unknown>>();

  async take(key: string, task: () => Promise<void>): Promise<void> {
    const result = this.ended(key).then(task);
    const ended = result.catch(() => {});
    this.last.set(key, ended);
    try {
      await result;
    } finally {
      if (this.last.get(key) === ended) this.last.delete(key);
    }
  }

  isTaken(key: string): boolean {
    return this.last.has(key);
  }

  /** Resolves when the tasks so far have ended. */
  ended(key: string): Promise<unknown> {
    return this.last.get(key) ?? Promise.resolve();
  }
}
