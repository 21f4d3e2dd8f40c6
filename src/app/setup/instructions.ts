/**
 * User-facing setup output: how to add the server manually, or what changed in the host's file. Text meant for pasting
 * is on separate lines and never wrapped.
 */
import { type Change, type Placement, settingsBlock } from './add-server.ts';
import { shellCommand } from './shell-command.ts';

export function instructions(placement: Placement, platform: NodeJS.Platform): string {
  const { host, file, name, server } = placement;
  const command = host.addCommand?.(name, [server.command, ...server.args]);
  return paragraphs(
    ...(command === undefined ? [] : ['Run:', shellCommand(command, platform)]),
    `${command === undefined ? 'Add' : 'Or add'} this to ${file}:`,
    settingsBlock(placement),
    'Or run this command again with --write, which adds the server and leaves the rest of the file alone.',
    `Next: ${host.followUp}`,
  );
}

export function report({ host, file, name }: Placement, { kind, backup, kept = [], dropped = [] }: Change): string {
  if (kind === 'none') return `${host.title} is already configured: ${name} in ${file}\n`;
  return [
    kind === 'added' ? `Added ${name} to ${file}` : `Replaced ${name} in ${file}`,
    ...(kept.length === 0 ? [] : [`Kept from the old entry: ${kept.join(', ')}`]),
    ...(dropped.length === 0 ? [] : [`Dropped from the old entry: ${dropped.join(', ')}`]),
    ...(dropped.some((each) => each.startsWith('--'))
      ? ['To keep access to a directory, rerun this command with the corresponding option.']
      : []),
    ...(backup === undefined ? [] : [`Backup of the original file: ${backup}`]),
    `Next: ${host.followUp}`,
    '',
  ].join('\n');
}

function paragraphs(...texts: readonly string[]): string {
  return `${texts.map((text) => text.trimEnd()).join('\n\n')}\n`;
}
