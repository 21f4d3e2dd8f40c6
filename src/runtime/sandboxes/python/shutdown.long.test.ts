import { expect, test } from 'vitest';
import { SHUTDOWN } from '../../../kernel/sandbox.ts';
import { directoryWith, launchOf, load, run } from './testdata/run-python.ts';

const SOURCE = `import asyncio, signal, sys, time
def leave(number, frame):
    print("signal", number)
    sys.exit(3)
async def serve():
    stopped = asyncio.Event()
    asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, stopped.set)
    await stopped.wait()
    print("event")
case = sys.stdin.readline().strip()
if case == "asyncio":
    asyncio.run(serve())
elif case == "sleep":
    signal.signal(signal.SIGTERM, lambda *_: print("signal"))
    start = time.monotonic()
    time.sleep(2)
    print(round(time.monotonic() - start))
else:
    if case == "read":
        signal.signal(signal.SIGTERM, leave)
    sys.stdin.readline()
`;

test('SIGTERM kills a process, or runs its handler on the waiting main thread', async () => {
  const sandbox = await load(launchOf(['python3', 'node.py'], directoryWith({ 'node.py': SOURCE })));
  const outcomeOf = (name: string): unknown[] => {
    const { stdout, end } = run(sandbox, {
      input: [
        [1_000, name],
        [100_000, SHUTDOWN],
      ],
    });
    return [...stdout, end];
  };
  expect(outcomeOf('default')).toEqual(['killed by SIGTERM']);
  expect(outcomeOf('read')).toEqual(['signal 15', 'exit code 3']);
  expect(outcomeOf('asyncio')).toEqual(['event', 'exit code 0']);
  expect(outcomeOf('sleep')).toEqual(['signal', '2', 'exit code 0']);
});
