/**
 * Instructions for people: how to add the server by hand, or what was changed in the host's file. Text to paste has its
 * own lines, which are never wrapped.
 */
import { type Change, type Placement, settingsBlock } from './set-up.ts';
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

export function report({ host, file, name }: Placement, { kind, copy, kept = [], dropped = [] }: Change): string {
  if (kind === 'none') return `${host.title} already starts it: ${name} in ${file}\n`;
  return [
    kind === 'added' ? `Added ${name} to ${file}` : `Replaced ${name} in ${file}`,
    ...(kept.length === 0 ? [] : [`Kept from the old entry: ${kept.join(', ')}`]),
    ...(dropped.length === 0 ? [] : [`Dropped from the old entry: ${dropped.join(', ')}`]),
    ...(dropped.some((each) => each.startsWith('--'))
      ? ['To keep a folder, repeat this command with its option.']
      : []),
    ...(copy === undefined ? [] : [`The file as it was: ${copy}`]),
    `Next: ${host.followUp}`,
    '',
  ].join('\n');
}

function paragraphs(...texts: readonly string[]): string {
  return `${texts.map((text) => text.trimEnd()).join('\n\n')}\n`;
}
