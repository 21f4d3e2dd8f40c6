/** Reads the actions and requests of a service's test file. */

import type { Action, ClientRequest, SaveSource } from '../../../src/engines/services/model/service-plan.ts';
import { METHODS } from '../../../src/engines/services/model/service-plan.ts';
import { canonicalJson } from '../../../src/kernel/canonical-json.ts';
import { defined } from '../../../src/kernel/defined.ts';
import { messageOf } from './load-message.ts';
import { resolveStubRequest } from './load-stubs.ts';
import { partsOf } from './load-uploads.ts';
import { reject } from './reject-field.ts';
import { ACTIONS_MAX, type FileRequest, type ServiceFile, serverNames } from './service-file-schema.ts';

export function actionsOf(file: ServiceFile): Action[] {
  const { actions } = file;
  const copies = Object.entries(actions).flatMap(([key, action]) => {
    const steps = Array.isArray(action) ? action : 'steps' in action ? action.steps : [action];
    const { setup: ownSetup, cookies } = Array.isArray(action) ? {} : action;
    const requests = steps.map((request, index) =>
      requestOf(
        cookies && index === 0 ? { ...request, cookies: { ...cookies, ...request.cookies } } : request,
        `actions[${key}]`,
        file,
      ),
    );
    const setup = ownSetup?.map((request, index) => requestOf(request, `actions[${key}].setup[${index}]`, file));
    return numbered(key, 'times' in action ? action.times : 1).map((name) => ({ name, requests, setup }));
  });
  if (copies.length > ACTIONS_MAX)
    reject(
      'actions',
      'there are too many actions to search',
      copies.length,
      `at most ${ACTIONS_MAX}; most bugs need two`,
    );
  return copies.map(({ name, requests, setup }, index) => {
    const actor = Array.isArray(actions) ? String.fromCharCode(65 + index) : name;
    // Each setup creates its own rows, so the copies of such an action are not interchangeable.
    if (setup !== undefined) return { actor, requests, setup, identity: actor };
    return { actor, requests, identity: canonicalJson(requests).replaceAll(/\$\{?ACTOR\b/g, actor) };
  });
}

export function numbered(name: string, times = 1): string[] {
  return times === 1 ? [name] : Array.from({ length: times }, (_, index) => `${name}${index + 1}`);
}

export function requestOf(
  { wait_seconds: seconds, ...request }: FileRequest,
  field: string,
  file: ServiceFile,
): ClientRequest {
  return { ...parseRequest(request, field, file), ...(seconds !== undefined && { waitMs: 1_000 * seconds }) };
}

function parseRequest(written: FileRequest, field: string, file: ServiceFile): ClientRequest {
  const request = resolveStubRequest(written, field, file);
  if (request.publish !== undefined) return messageOf(request, field, file);
  const { run, headers, cookies, json, form, body, status, expect, save = {} } = request;
  const targets = METHODS.flatMap((method) =>
    request[method] === undefined ? [] : { method: method.toUpperCase(), path: request[method] },
  );
  const upload = defined({ multipart: partsOf(request.multipart), bodyFile: request.body_file });
  if (request.stub !== undefined && Object.keys(upload).length > 0)
    reject(field, 'a stub takes no upload', request, 'json, form or body');
  const bodies = [json, form, body, ...Object.values(upload)].filter((each) => each !== undefined).length;
  const [target] = targets;
  for (const [name, source] of Object.entries(save))
    if (typeof source === 'object') validateSource(source, `${field}.save.${name}`, file);
  if (
    run !== undefined &&
    bodies === 0 &&
    (target ?? request.service ?? headers ?? cookies ?? status ?? expect) === undefined
  )
    return { command: run, save };
  if (run === undefined && target !== undefined && targets.length === 1 && bodies <= 1)
    return {
      ...target,
      service: recipientOf(request, field, file),
      stub: request.stub,
      headers: headers ?? {},
      cookies,
      json,
      form,
      body,
      ...upload,
      status,
      expect,
      save,
    };
  return reject(
    field,
    'this is neither one HTTP request nor one command',
    request,
    `one of ${METHODS.join(', ')} with at most one of json, form, body, multipart and body_file; or run`,
  );
}

/** Undefined in a test with one unnamed service. */
function recipientOf({ service, stub }: FileRequest, field: string, file: ServiceFile): string | undefined {
  if (stub !== undefined) return undefined;
  const names = serverNames(file);
  if (service !== undefined && !names.includes(service))
    reject(`${field}.service`, 'there is no such service', service, names.join(', ') || 'a name under services');
  if (file.service === undefined && names.length === 0)
    reject('service', 'an HTTP request needs a service', undefined, 'its command, e.g. service: node server.js');
  return service ?? names[0];
}

function validateSource(source: SaveSource, field: string, { stubs }: ServiceFile): void {
  const { cookie, header, form, stub, contains, match = '' } = source;
  const names = Array.isArray(stubs) ? stubs : Object.keys(stubs);
  if ([cookie, header, form, stub].filter(Boolean).length > 1)
    reject(field, 'a variable has one source', source, 'at most one of cookie, header, form and stub');
  if (stub === undefined ? contains !== undefined : !names.includes(stub))
    reject(`${field}.stub`, 'there is no such stub', stub, names.join(', ') || 'a name under stubs');
  try {
    RegExp(match);
  } catch {
    reject(`${field}.match`, 'this is not a regular expression', match, 'e.g. token=(\\w+)');
  }
}
