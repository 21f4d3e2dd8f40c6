/** The refusal of a test that needs Linux, with the next command for this system. */
import { fail } from '../kernel/failure.ts';

export function failWithoutLinux(subject: string, platform: NodeJS.Platform = process.platform): never {
  return fail('program/not_started', {
    message: `${subject} needs Linux`,
    received: platform,
    expected: 'Linux, or a container or virtual machine to which quorate forwards the test',
    nextStep: howToReachLinux(platform),
  });
}

export function howToReachLinux(platform: NodeJS.Platform = process.platform): string {
  const prefix = platform === 'win32' ? 'wsl' : '"limactl shell default"';
  return (
    `Set QUORATE_LINUX="ssh HOST" (tested) or ${prefix}, for a Linux system that has quorate and mounts the project. ` +
    'With Docker, quorate container up is an experimental alternative.'
  );
}
