/** Open threads and connections would keep the process alive after a failure. */
export async function awaitThenClose<Value>(
  work: Promise<Value>,
  bar: { readonly clear: () => void },
  workers: { readonly close: () => Promise<void> },
): Promise<Value> {
  try {
    return await work;
  } finally {
    bar.clear();
    await workers.close();
  }
}
