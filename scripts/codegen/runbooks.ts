/**
 * `src/catalog/products/NAME/recovery.yaml` → `src/catalog/products/runbooks.generated.ts`.
 */
import { parse } from 'yaml';
import * as z from 'zod';
import type { ReadSource } from './generated-file.ts';

const text = z.string().min(1);
const id = z.string().regex(/^[a-z][a-z0-9-]*$/, 'a lower-case id');
const placeholder = z.string().regex(/^[a-z][a-z_]*$/, 'a name for placeholders');
const group = z.enum(['members', 'healthy', 'affected', 'survivor', 'others', 'replacement', 'renewed', 'lost']);

const step = z.strictObject({
  action: text,
  kind: z.enum(['look', 'backup', 'change', 'destroy']),
  for: group.optional(),
  atSurvivor: z.boolean().optional(),
  versions: z
    .string()
    .regex(/^(?:(?:^| )(?:<|>=) \d+(?:\.\d+)?)+$/, 'a range such as ">= 3.5"')
    .optional(),
  command: text,
  check: text.optional(),
  expect: text,
  seesOutage: z.boolean().optional(),
  endsHere: z.boolean().optional(),
  mayFail: z.boolean().optional(),
  waitSeconds: z.int().positive().optional(),
  danger: text.optional(),
});

const runbook = z.strictObject({
  scenario: id,
  deployments: z.array(id).min(1).default(['systemd']),
  summary: text,
  proof: text,
  sources: z.array(id).min(1),
  dataLoss: text,
  preconditions: z.array(text).min(1),
  never: z.array(text).min(1),
  steps: z.array(step).min(1),
  continuesWith: id.optional(),
  replacesNode: z.boolean().optional(),
  rebuild: z.array(step).min(1).optional(),
});

const settings = z.record(placeholder, z.union([text, z.int()]));
const phrases = z.record(placeholder, z.string());
const lists = z.record(placeholder, z.strictObject({ of: group, each: text, join: text }));

const deployment = z.strictObject({
  title: text,
  aliases: z.array(text).default([]),
  settings: settings.default({}),
  phrases: phrases.default({}),
  runsAt: text.optional(),
  proof: text.optional(),
  preconditions: z.array(text).default([]),
});

/** What all systems share: how servers are run, and steps that are the same everywhere. */
const commonSchema = z.strictObject({
  settings,
  lists,
  phrases,
  deployments: z.record(id, deployment),
  steps: z.record(placeholder, step),
});

const description = {
  hasVotingNodes: z.boolean(),
  settings,
  lists: lists.default({}),
  phrases: phrases.default({}),
  generalNever: z.array(text).optional(),
  deployments: z.record(id, deployment.partial()).default({ systemd: {} }),
  sources: z.record(id, z.strictObject({ title: text, publisher: text, year: z.int(), url: z.url() })),
};

const systemSchema = z.strictObject({ ...description, runbooks: z.array(runbook).min(1) });
/** A fork is brought back as its origin is, with its own settings, phrases and sources. */
const forkSchema = z.strictObject({ ...description, runbooksOf: id });

type Common = z.output<typeof commonSchema>;
type System = z.output<typeof systemSchema>;
type Fork = z.output<typeof forkSchema>;

/**
 * All are paths from the root: `shared` is what every system needs, and `files` are one a system, in the folder named
 * after it.
 */
export function generateRunbooks(shared: string, files: readonly string[], read: ReadSource): string {
  const common = parseWith(commonSchema, shared, parse(read(shared)));
  const loaded = new Map(files.map((file) => [idOf(file), loadSystem(file, read(file), common)]));
  const systems = [...loaded].map(
    ([id, system]) => [id, withCommon(withRunbooks(id, system, loaded), common)] as const,
  );
  for (const [id, system] of systems) checkSources(id, system);
  const ids = systems.map(([id]) => `'${id}'`).join(' | ');
  return `import type { Recovery } from '../../engines/recovery/runbook.ts';
export const RUNBOOKS: Readonly<Record<${ids}, Recovery>> = ${JSON.stringify(Object.fromEntries(systems))};
`;
}

function idOf(file: string): string {
  return file.split('/').at(-2) ?? file;
}

function parseWith<Schema extends z.ZodType>(schema: Schema, file: string, content: unknown): z.output<Schema> {
  const parsed = schema.safeParse(content);
  if (!parsed.success) throw new Error(`${file}: ${z.prettifyError(parsed.error)}`);
  return parsed.data;
}

function loadSystem(file: string, source: string, common: Common): System | Fork {
  const expand = (key: unknown, value: unknown): unknown =>
    isSteps(key, value) ? value.map(written(common, file)) : value;
  const content = parse(source, expand, { merge: true });
  const schema = Object.hasOwn(content, 'runbooksOf') ? forkSchema : systemSchema;
  return parseWith<z.ZodType<System | Fork>>(schema, file, content);
}

function isSteps(key: unknown, value: unknown): value is { readonly use?: string }[] {
  return (key === 'steps' || key === 'rebuild') && Array.isArray(value);
}

/**
 * `use: copy` stands for that step of `steps-and-deployments.yaml`; what is written beside it takes the place of what
 * stands there.
 */
function written({ steps }: Common, file: string): (step: { readonly use?: string }) => object {
  return ({ use, ...own }) => {
    if (use === undefined) return own;
    if (!Object.hasOwn(steps, use)) throw new Error(`${file} uses the unknown step ${use}`);
    return { ...steps[use], ...own };
  };
}

function withCommon(system: System, common: Common): System {
  const deployments = Object.entries(system.deployments).map(([name, own]) => {
    const shared = common.deployments[name];
    const { settings: ownSettings = {}, phrases: ownPhrases = {}, aliases = [], preconditions = [], ...rest } = own;
    return [
      name,
      {
        title: name,
        ...shared,
        ...rest,
        settings: { ...shared?.settings, ...ownSettings },
        phrases: { ...shared?.phrases, ...ownPhrases },
        aliases: [...(shared?.aliases ?? []), ...aliases],
        preconditions: [...(shared?.preconditions ?? []), ...preconditions],
      },
    ];
  });
  return {
    ...system,
    settings: { ...common.settings, ...system.settings },
    lists: { ...common.lists, ...system.lists },
    phrases: { ...common.phrases, ...system.phrases },
    deployments: Object.fromEntries(deployments),
  };
}

function withRunbooks(id: string, system: System | Fork, all: ReadonlyMap<string, System | Fork>): System {
  if (!('runbooksOf' in system)) return system;
  const { runbooksOf, ...own } = system;
  const origin = all.get(runbooksOf);
  if (origin === undefined || !('runbooks' in origin)) throw new Error(`${id}: ${runbooksOf} has no runbooks`);
  return { ...own, runbooks: origin.runbooks };
}

function checkSources(id: string, { runbooks, sources: known }: System): void {
  for (const { scenario, sources } of runbooks) {
    const unknown = sources.find((each) => !(each in known));
    if (unknown !== undefined) throw new Error(`${id}: ${scenario} names the unknown source ${unknown}`);
  }
}
