/** The file with which a thread starts in order to run `script`. The thread's `workerData.script` must name it too. */
export function threadEntry(script: string): URL {
  const url = new URL(script);
  return url.pathname.endsWith('.ts') ? new URL('./typescript-worker.mjs', import.meta.url) : url;
}
