/**
 * Transcripts: a script of commands, each followed by the resulting cluster events, in a form that a reader can check
 * line by line against the paper. The golden files in `testdata/` hold both, in the style of etcd's interaction tests.
 *
 * Commands: `deliver A B [times]`, `drop A B [times]`, `settle`, `fire A TIMER`, `request A CLIENT NUMBER KIND [KEY]
 * [VALUE]`, `crash A`, `restart A [without-disk]`, `partition A B | C D`, `heal`, `state [A …]`, `# comment`. Nodes are
 * referenced by name.
 */
import { fail } from '../../../kernel/failure.ts';
import type { AnyDefinition } from '../definition.ts';
import type { NodeState, Step } from '../protocol.ts';
import { createScriptedCluster, type ScriptedCluster, type ScriptedEvent } from '../scripted-cluster.ts';

export interface TranscriptOptions {
  readonly definition: AnyDefinition;
  readonly config: unknown;
  readonly script: string;
  readonly initialSteps?: readonly Step<NodeState<unknown>, unknown, unknown>[];
}

/** Runs the script and returns it with the resulting events indented below each command. */
export function runTranscript({ definition, config, script, initialSteps }: TranscriptOptions): string {
  const names = definition.nodeNames(config);
  const lines: string[] = [];
  const { protocol } = definition;
  const cluster = createScriptedCluster({
    protocol,
    config,
    nodeCount: names.length,
    ...(initialSteps === undefined ? {} : { initialSteps }),
    onEvent: (event) => lines.push(...eventLines(event, names, definition).map((line) => `  ${line}`)),
  });
  lines.length = 0;
  for (const line of script.split('\n').filter((each) => !each.startsWith('  '))) {
    lines.push(line);
    if (line === '' || line.startsWith('#')) continue;
    const [word = '', ...words] = line.split(/\s+/);
    const command = COMMANDS[word] ?? failScript(line, Object.keys(COMMANDS).join(', '));
    const print = (text: string): void => {
      lines.push(`  ${text}`);
    };
    command(words, { cluster, names, definition, print, node: (name) => nodeOf(name, names, line) });
  }
  return `${lines.join('\n').trimEnd()}\n`;
}

type Event = ScriptedEvent<NodeState<unknown>, unknown>;

function eventLines(event: Event, names: readonly string[], { protocol }: AnyDefinition): string[] {
  const { describe } = protocol;
  const name = (node: number): string => names[node] ?? `node ${node}`;
  switch (event.kind) {
    case 'started':
      return [`${name(event.node)} starts: ${describe.state(event.state)}`];
    case 'input':
      return event.input.kind === 'message' && event.input.from !== event.node
        ? [`${name(event.node)} receives ${describe.message(event.input.message)} from ${name(event.input.from)}`]
        : [];
    case 'state': {
      const before = describe.state(event.before);
      const after = describe.state(event.after);
      const role = describe.role(event.after);
      return before === after ? [] : [`${name(event.node)} is now ${role}: ${after}`];
    }
    case 'sent':
      return [`${name(event.from)} → ${name(event.to)}: ${describe.message(event.message)}`];
    case 'dropped':
      return [`${name(event.from)} ✗ ${name(event.to)}: ${describe.message(event.message)} is lost`];
    case 'answered':
      return [`${name(event.node)} responds to client ${event.request.client}: ${JSON.stringify(event.response)}`];
  }
}

type Cluster = ScriptedCluster<NodeState<unknown>, unknown>;

interface ScriptContext {
  readonly cluster: Cluster;
  readonly names: readonly string[];
  readonly definition: AnyDefinition;
  readonly print: (text: string) => void;
  readonly node: (name: string | undefined) => number;
}

type ScriptCommand = (words: readonly string[], context: ScriptContext) => void;

/** Builds a command that runs `action` on a link. The optional third argument is a repeat count. */
const onLink =
  (action: (cluster: Cluster, from: number, to: number) => boolean): ScriptCommand =>
  ([from, to, times = '1'], { cluster, node, print }) => {
    for (let remaining = Number(times); remaining > 0; remaining--) {
      if (!action(cluster, node(from), node(to))) print('no message is in flight on this link');
    }
  };

const COMMANDS: Readonly<Record<string, ScriptCommand>> = {
  deliver: onLink((cluster, from, to) => cluster.deliver(from, to)),
  drop: onLink((cluster, from, to) => cluster.drop(from, to)),
  settle: (_, { cluster }) => {
    cluster.settle();
  },
  fire: ([name, timer = ''], { cluster, node }) => {
    cluster.fire(node(name), timer);
  },
  request: (words, { cluster, node }) => {
    request(words, cluster, node(words[0]));
  },
  crash: ([name], { cluster, node }) => {
    cluster.crash(node(name));
  },
  restart: ([name, mode], { cluster, node }) => {
    cluster.restart(node(name), { loseDisk: mode === 'without-disk' });
  },
  partition: (words, { cluster, node }) => {
    cluster.partition(...groupsOf(words, node));
  },
  heal: (_, { cluster }) => {
    cluster.heal();
  },
  state: (words, context) => {
    for (const name of words.length === 0 ? context.names : words) printState(name, context);
  },
};

function printState(name: string, { cluster, node, definition, print }: ScriptContext): void {
  const { describe } = definition.protocol;
  const state = cluster.states[node(name)];
  if (state !== undefined) print(`${name} ${describe.role(state)}: ${describe.state(state)}`);
}

function request(words: readonly string[], cluster: Cluster, node: number): void {
  const [, client, number, kind = 'read', key, value] = words;
  cluster.request(node, Number(client), Number(number), {
    kind,
    ...(key === undefined ? {} : { key: Number(key) }),
    ...(value === undefined ? {} : { value: Number(value) }),
  });
}

function groupsOf(words: readonly string[], node: (word: string) => number): number[][] {
  const groups: number[][] = [[]];
  for (const word of words) {
    if (word === '|') groups.push([]);
    else groups.at(-1)?.push(node(word));
  }
  return groups;
}

function nodeOf(word: string | undefined, names: readonly string[], line: string): number {
  const index = names.indexOf(word ?? '');
  return index === -1 ? failScript(line, `a node: ${names.join(', ')}`) : index;
}

function failScript(line: string, expected: string): never {
  return fail('input/unparsable', {
    message: 'the script has an invalid line',
    received: JSON.stringify(line),
    expected,
    nextStep: 'Write e.g. "deliver n1 n2".',
  });
}
