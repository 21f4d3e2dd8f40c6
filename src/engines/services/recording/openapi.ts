/** Lists the writing operations of an OpenAPI 3 or Swagger 2 document. */
import type { Json } from '../../../kernel/canonical-json.ts';
import { fail, renderReceived } from '../../../kernel/failure.ts';
import type { Row } from '../../../kernel/services/testbed.ts';
import { isObject } from '../model/success.ts';

const WRITING_METHODS = ['post', 'put', 'patch', 'delete'];
const TEMPLATE = /\{[^{}]*\}/;

export interface Operation {
  readonly method: string;
  readonly path: string;
  /** Matches the path of a request, with or without the base path of a server. */
  readonly pattern: RegExp;
}

/** `name` is the source of the document, for messages. */
export function writingOperations(document: unknown, name: string): Operation[] {
  if (!isObject(document) || !isObject(document.paths)) return reject('the document has no paths', name);
  const items = Object.entries(document.paths).filter(([path]) => path.startsWith('/'));
  return items.flatMap(([path, given]) => {
    const item = resolveItem(given, document);
    return WRITING_METHODS.flatMap((method) => {
      const operation = item[method];
      if (!isObject(operation)) return [];
      const servers = operation.servers ?? item.servers ?? document.servers ?? [{ url: document.basePath ?? '' }];
      const bases = [servers].flat().map(basePathOf).map(patternOf).join('|');
      return { method: method.toUpperCase(), path, pattern: new RegExp(`^(?:${bases})?${patternOf(path)}/?$`) };
    });
  });
}

function resolveItem(item: Json, document: Row): Row {
  if (!isObject(item)) return {};
  if (typeof item.$ref !== 'string') return item;
  const [root, ...keys] = item.$ref.split('/').map((key) => key.replaceAll('~1', '/').replaceAll('~0', '~'));
  const target = keys.reduce<Json | undefined>((parent, key) => (isObject(parent) ? parent[key] : undefined), document);
  return root === '#' && isObject(target) ? { ...target, ...item } : reject('a path is not in the document', item.$ref);
}

function basePathOf(server: Json): string {
  const { url, variables } = isObject(server) ? server : ({} as Row);
  const expanded = (typeof url === 'string' ? url : '').replaceAll(/\{(\w+)\}/g, (reference, name: string) => {
    const variable = isObject(variables) ? variables[name] : undefined;
    return isObject(variable) && typeof variable.default === 'string' ? variable.default : reference;
  });
  return expanded.replace(/^[^/]*(?:\/\/[^/]*)?/, '');
}

function patternOf(path: string): string {
  const literals = path.replace(/\/$/, '').split(TEMPLATE);
  return literals.map((text) => text.replaceAll(/[^\w/-]/g, '\\$&')).join('[^/]+');
}

function reject(message: string, received: string): never {
  return fail('input/invalid', {
    message,
    path: 'field scan.openapi',
    received: renderReceived(received),
    expected: 'one OpenAPI or Swagger document as JSON or YAML; bundle a document that has several files',
    nextStep: 'For example: scan: { openapi: openapi.yaml }, or scan: { openapi: { get: /openapi.json } }',
  });
}
