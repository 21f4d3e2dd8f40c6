/** The MCP resources: the persona, the glossary, the bibliography, the full tool schemas, stored runs and their pictures. */
import type { Resource, ResourceTemplateType } from '@modelcontextprotocol/server';
import type { BibliographyEntry, GlossaryEntry } from '../../catalog/knowledge/entries.ts';
import { defined } from '../../kernel/defined.ts';
import { FailureError } from '../../kernel/failure.ts';
import type { RunDescription } from '../../runtime/registry/define-tool.ts';
import { inputSchemaOf, resultSchemasOf } from '../../runtime/registry/json-schema.ts';
import { pictureType } from '../../runtime/registry/link-pictures.ts';
import type { ListedTool } from '../../runtime/registry/tool-registry.ts';
import { RUNNING_RESULT_SCHEMA } from '../../runtime/threads/running-result.ts';
import type { ToolExecutor } from '../../runtime/threads/tool-executor.ts';
import type { ServerDependencies } from './server-dependencies.ts';

const MARKDOWN = 'text/markdown';
const JSON_TYPE = 'application/json';
const SCHEMA_TYPE = 'application/schema+json';

export interface ResourceText {
  readonly mimeType: string;
  readonly text: string;
}

export interface ResourceCatalog {
  /** In a fixed order. */
  readonly listed: Resource[];
  readonly templates: ResourceTemplateType[];
  /** Known values of the variable in a template; empty if they are not listed. */
  variableValues(uriTemplate: string): readonly string[] | undefined;
  /** Undefined if there is no such resource. Fails like the run store. */
  read(uri: string): Promise<ResourceText | undefined>;
}

export function createResourceCatalog(dependencies: ServerDependencies): ResourceCatalog {
  const { registry, executor, runs, agentCard, knowledge } = dependencies;
  const { bibliography, glossary } = knowledge;
  const fixed = new Map<string, Resource & { readonly render: () => string }>(
    [
      {
        uri: 'quorate://agent',
        name: 'agent',
        title: 'The persona',
        description: 'How quorate works: scope, tools, method and answer format.',
        mimeType: MARKDOWN,
        render: () => agentCard,
      },
      {
        uri: 'quorate://glossary',
        name: 'glossary',
        title: 'Glossary',
        description: 'Distributed-systems terms as used in results.',
        mimeType: MARKDOWN,
        render: () => renderGlossary(glossary),
      },
      {
        uri: 'quorate://references',
        name: 'references',
        title: 'Literature',
        description: 'Every paper and document that results cite, listed by id.',
        mimeType: MARKDOWN,
        render: () => renderBibliography(bibliography),
      },
      ...registry.tools.map((tool: ListedTool) => ({
        uri: `quorate://schemas/${tool.name}`,
        name: `schemas/${tool.name}`,
        title: `Schemas of ${tool.name}`,
        description: `The input, output and brief output schemas of ${tool.name}, as JSON Schema 2020-12.`,
        mimeType: SCHEMA_TYPE,
        render: () =>
          renderJson({ input: inputSchemaOf(tool), ...resultSchemasOf(tool), running: RUNNING_RESULT_SCHEMA }),
      })),
    ].map((resource) => [resource.uri, resource]),
  );

  const values: ReadonlyMap<string, readonly string[]> = new Map([
    ['quorate://references/{id}', bibliography.map((entry) => entry.id)],
    ['quorate://schemas/{tool}', registry.tools.map((tool: ListedTool) => tool.name)],
    ['quorate://runs/{id}', []],
    ['quorate://runs/{id}/{picture}', []],
  ]);

  return {
    listed: [...fixed.values()].map(({ render: _render, ...resource }) => resource),
    templates: TEMPLATES,
    variableValues: (uriTemplate) => values.get(uriTemplate),
    read: async (uri) => {
      const resource = fixed.get(uri);
      if (resource !== undefined) return { mimeType: resource.mimeType ?? MARKDOWN, text: resource.render() };
      const [, runId, part] = /^quorate:\/\/runs\/([0-9a-f]{32})\/([\w.]{1,200})$/.exec(uri) ?? [];
      if (runId !== undefined && part !== undefined) return readPicture(executor, runId, part);
      const [, kind, id] = /^quorate:\/\/(references|runs)\/([\w.-]{1,100})$/.exec(uri) ?? [];
      if (kind === undefined || id === undefined) return undefined;
      if (kind === 'runs') return { mimeType: JSON_TYPE, text: renderRun(await runs.describe(id)) };
      const entry = bibliography.find((candidate) => candidate.id === id);
      return entry === undefined ? undefined : { mimeType: JSON_TYPE, text: renderJson(entry) };
    },
  };
}

const TEMPLATES: ResourceTemplateType[] = [
  {
    uriTemplate: 'quorate://references/{id}',
    name: 'reference',
    title: 'A reference',
    description: 'One paper or document, by the id in references[].id of a result.',
    mimeType: JSON_TYPE,
  },
  {
    uriTemplate: 'quorate://schemas/{tool}',
    name: 'schema',
    title: 'Schemas of a tool',
    description: 'The input, output and brief output schemas of a tool, as JSON Schema 2020-12.',
    mimeType: SCHEMA_TYPE,
  },
  {
    uriTemplate: 'quorate://runs/{id}',
    name: 'run',
    title: 'A stored result',
    description: 'The contents of a stored run, by the run.id of a result, and how to page through it.',
    mimeType: JSON_TYPE,
  },
  {
    uriTemplate: 'quorate://runs/{id}/{picture}',
    name: 'picture',
    title: 'A stored picture',
    description: 'A whole SVG or HTML page that was too large for a result, by the URI in its field.',
  },
];

/** Reads through `read_run`, which also finds the runs of a test that was forwarded to Linux. */
async function readPicture(executor: ToolExecutor, runId: string, part: string): Promise<ResourceText | undefined> {
  const mimeType = pictureType(part);
  if (mimeType === undefined) return undefined;
  const chunks: unknown[] = [];
  let cursor: unknown;
  do {
    const page = await executor.call('read_run', defined({ run_id: runId, part, cursor }), {});
    if (!page.ok && page.failure.code === 'run/unknown_part') return undefined;
    if (!page.ok) throw new FailureError(page.failure);
    chunks.push(...(page.value.items as string[]).map((item) => JSON.parse(item)));
    cursor = page.value.next_cursor;
  } while (cursor !== undefined);
  return { mimeType, text: chunks.join('') };
}

function renderGlossary(entries: readonly GlossaryEntry[]): string {
  const lines = entries.map(({ term, definition, references = [] }) => {
    const sources = references.length === 0 ? '' : ` [${references.join(', ')}]`;
    return `- **${term}**: ${definition}${sources}`;
  });
  return ['# Glossary', '', ...lines, ''].join('\n');
}

function renderBibliography(entries: readonly BibliographyEntry[]): string {
  const lines = entries.map(({ id, authors, title, venue, year, doi, url }) => {
    const link = doi === undefined ? (url ?? '') : `https://doi.org/${doi}`;
    return `- \`${id}\` ${authors}. ${title}. ${venue}, ${year}. ${link}`.trimEnd();
  });
  return ['# Literature', '', ...lines, ''].join('\n');
}

function renderRun(run: RunDescription): string {
  const part = run.parts[0]?.name;
  const call = `read_run ${JSON.stringify({ run_id: run.id, part })}`;
  return renderJson({ ...run, how_to_page: `${call}; repeat with the next_cursor of each page as cursor.` });
}

function renderJson(value: unknown): string {
  return JSON.stringify(value, null, 2);
}
