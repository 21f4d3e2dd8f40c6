/** Reads an action that publishes a message to a broker. */
import type { ClientRequest } from '../../../src/engines/services/model/service-plan.ts';
import { STORE_NAMES, STORES } from '../../../src/runtime/services/stores/catalog.ts';
import { reject } from './reject-field.ts';
import type { FileRequest, ServiceFile } from './service-file-schema.ts';

const COMMON_FIELDS = ['publish', 'json', 'body', 'headers', 'times', 'setup'];
const BROKERS = STORE_NAMES.filter((name) => STORES[name].messageFields !== undefined);

/** The fields of `publish` select the broker. A name alone is short for the first field of the only one. */
export function messageOf(request: FileRequest, field: string, file: ServiceFile): ClientRequest {
  const { publish = '', headers = {}, json, body } = request;
  if (Object.keys(request).some((key) => !COMMON_FIELDS.includes(key)) || (json !== undefined && body !== undefined))
    reject(
      field,
      'this is not one message',
      request,
      'publish with optional headers, and at most one of json and body',
    );
  const brokers = BROKERS.filter((name) => file[name]).map((store) => ({
    store,
    known: STORES[store].messageFields ?? [],
  }));
  if (brokers.length === 0)
    reject(field, 'a message needs a broker', request, BROKERS.map((name) => `${name}: true`).join(' or '));
  const [match, ambiguous] = brokers.flatMap(({ store, known }) => {
    const [main = ''] = known;
    const fields = typeof publish === 'string' ? { [main]: publish } : publish;
    const destination = fields[main];
    const isMatch = destination !== undefined && Object.keys(fields).every((key) => known.includes(key));
    return isMatch ? { store, destination, fields } : [];
  });
  if (match !== undefined && ambiguous === undefined) return { message: { ...match, headers }, json, body, save: {} };
  return reject(
    `${field}.publish`,
    'this does not name a destination of one broker',
    publish,
    brokers.map(({ known: [main, ...others] }) => `{ ${main}: NAME } with optional ${others.join(', ')}`).join('; or '),
  );
}
