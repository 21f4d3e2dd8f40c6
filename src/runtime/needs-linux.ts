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
  const [system, prefix] = platform === 'win32' ? ['WSL', 'wsl'] : ['Lima', '"limactl shell default"'];
  return (
    'Run quorate container up in the project. ' +
    `Without Docker, install quorate in ${system}, and set QUORATE_LINUX=${prefix}.`
  );
}
