import { expect, test } from 'vitest';
import { checkStateDirectory } from './checks.ts';

test.runIf(process.platform === 'linux')(
  'reports a state directory under /proc as a problem instead of hanging',
  async () => {
    expect(await checkStateDirectory('/proc/quorate')).toEqual({
      status: 'problem',
      subject: 'State directory /proc/quorate',
      detail: "ENOENT: no such file or directory, mkdir '/proc/quorate'",
      nextStep: 'Set QUORATE_STATE_DIR to a directory that you can write to.',
    });
  },
);
