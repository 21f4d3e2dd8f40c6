/** Parses the commands and flags that advice prints, with the real definitions of the command line. */
import { readFileSync } from 'node:fs';
import type { Command } from 'commander';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';
import { registry } from '../../../../tools/index.ts';
import { arg, spellText } from '../../../kernel/text.ts';
import { inputSchemaOf } from '../../../runtime/registry/json-schema.ts';
import { createTestProgram } from '../commands/testdata/parsed-program.ts';
import { withoutMarks } from '../render/wrap.ts';
import { commandOf } from './shell-command.ts';
import { shellSpelling } from './shell-spelling.ts';

const program = await createTestProgram();
const NAMES = program.commands.map((command) => command.name()).join('|');
/** A command ends with its string, its clause or its pipe. */
const COMMAND = new RegExp(
  String.raw`(?<=\bquorate )(?:${NAMES})(?![\w-]).*?(?=['\x60|;()]|[.,:](?:\W|$)(?<!\./)|\\|quorate | (?:or|and|with|to) |$)`,
  'gm',
);

function problemsOf([name, ...words]: readonly string[], parent: Command = program): string[] {
  const command = parent.commands.find((each) => each.name() === name) ?? parent;
  if (command.commands.some((each) => each.name() === words[0])) return problemsOf(words, command);
  // Such a command passes its flags to a default subcommand, or has those of another program.
  if (command.commands.length > 0)
    return command.commands
      .map((each) => problemsOf([each.name(), ...words], command))
      .sort((a, b) => a.length - b.length)[0]!;
  if (['tlc', 'maelstrom'].includes(name!)) return [];
  // Advice may end with a flag whose value the reader supplies.
  const { operands, unknown } = command.parseOptions([...words, '1']);
  command.restoreStateBeforeParse();
  return [
    ...unknown.slice(0, 1).filter((flag) => flag !== '--help'),
    ...operands.filter((word) => /^(?:true|false)$/.test(word)),
  ];
}

const save = (command: Command): void => {
  command.saveStateBeforeParse();
  command.commands.forEach(save);
};
save(program);

test('the check rejects an unknown flag, and a value after a switch', () => {
  expect(problemsOf(['worker', '--store', 'redis'])).toEqual(['--store']);
  expect(problemsOf(['check', '--observe-failed-cas', 'true'])).toEqual(['true']);
});

test('every command in the messages, the persona, the prompts and the skills parses', () => {
  const ignore = ['**/*.{test,generated}.ts', '**/testdata/**'];
  const commands = globSync(['{src,tools}/**/*.ts', '{prompts,skills}/**/*.md', 'agent.md'], { ignore }).flatMap(
    (path) =>
      readFileSync(path, 'utf8')
        .replaceAll(/(?:--)?\$\{[^{}]*\}/g, ' 1')
        .match(COMMAND) ?? [],
  );
  expect(commands.length).toBeGreaterThan(300);
  expect(commands.filter((line) => problemsOf(line.match(/(?:"[^"]*"|[^\s"])+/g)!).length > 0)).toEqual([]);
});

test('advice about a boolean argument becomes flags that parse', () => {
  const lines = registry.tools.flatMap((tool) => {
    const command = commandOf(program, tool.name);
    const names = Object.entries(inputSchemaOf(tool).properties ?? {}).filter(([, { type }]) => type === 'boolean');
    return (command ? names : []).flatMap(([name]) =>
      [true, false].map((value) => {
        const text = withoutMarks(spellText(arg(name, value), shellSpelling(command!)));
        return text.startsWith('quorate ') ? text.slice('quorate '.length) : `${command!.name()} ${text}`;
      }),
    );
  });
  expect(lines.length).toBeGreaterThan(15);
  expect(lines.filter((line) => problemsOf(line.split(' ')).length > 0)).toEqual([]);
});
