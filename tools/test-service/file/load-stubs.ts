/** Reads the stubs of a service's test file. A stub with only routes is a plain one, whatever its name. */

import { METHODS } from '../../../src/engines/services/model/service-plan.ts';
import { isPlainObject } from '../../../src/kernel/javascript-values.ts';
import {
  type FixedHost,
  type StubOptions,
  type WebhookEndpoint,
  webhookSecretVariable,
} from '../../../src/kernel/services/stubs.ts';
import type { StubSpec, TestbedSpec } from '../../../src/kernel/services/testbed.ts';
import { isLocalhost, matchesAddress } from '../../../src/runtime/services/host/isolation/addresses.ts';
import { reject } from './reject-field.ts';
import { type FileRequest, type ServiceFile, serverNames } from './service-file-schema.ts';
import type { StubSettings } from './stub-schema.ts';

const HOST = /^(?:(?:http|smtp)(s?):\/\/)?((?:\*\.)?[\w-]+(?:\.[\w-]+)*)(?::([1-9]\d{0,4}))?\/?$/;
const WEBHOOK_TARGET = /^([\w-]+)?(\/.*)$/;
/** The settings that have an effect on each kind of stub, besides `type` and `host`. */
const SETTINGS = {
  'the Stripe stub': ['routes', 'module', 'webhook', 'outcomes', 'objects', 'api_version'],
  'an SMTP stub': ['auth'],
  'a stub with a module': ['routes', 'module', 'webhook', 'outcomes'],
  'a stub without a module': ['routes', 'run'],
};

export function stubsOf(file: ServiceFile): Required<Pick<TestbedSpec, 'stubs' | 'stubOptions'>> {
  const stubs: Record<string, StubSpec> = {};
  const stubOptions = new Map<string, StubOptions>();
  const entries = Array.isArray(file.stubs)
    ? file.stubs.map((name) => [name, null] as const)
    : Object.entries(file.stubs);
  for (const [name, stub] of entries) {
    if (stub === null || isRoutes(stub)) stubs[name] = stub ?? {};
    else {
      stubs[name] = stub.routes ?? {};
      stubOptions.set(name, optionsOf(name, stub, file));
    }
  }
  const hosts = [...stubOptions.values()].flatMap((options) => options.hosts);
  const shadowed = hosts.find((host, index) => hosts.slice(0, index).some((earlier) => matchesAddress(earlier, host)));
  if (shadowed !== undefined)
    reject('stubs', 'a host is listed twice', shadowed.host, 'one stub for each host and port');
  return { stubs, stubOptions };
}

/** Checks the stub that a request names, and turns `pay` or `renew` into a request to the Stripe stub. */
export function resolveStubRequest(
  { pay, renew, ...request }: FileRequest,
  field: string,
  file: ServiceFile,
): FileRequest {
  const id = pay ?? renew;
  if (pay && renew) reject(field, 'pay and renew are separate steps', { pay, renew }, '[{ pay: $id }, { renew: $id }]');
  if ((id ?? request.stub) === undefined) return request;
  const { stubs, stubOptions } = stubsOf(file);
  const types = id === undefined ? ['http', 'stripe'] : ['stripe'];
  const names = Object.keys(stubs).filter((name) => types.includes(stubOptions.get(name)?.type ?? 'http'));
  const { stub = names[0] ?? 'stripe', json = {}, body, form } = request;
  if (!names.includes(stub))
    reject(
      field,
      'no such stub can answer this request',
      stub,
      names.join(', ') || 'e.g. stubs: { stripe: { webhook: /webhooks/stripe } }',
    );
  const hasMethod = METHODS.some((method) => method in request);
  if (id === undefined ? !hasMethod : hasMethod || (form ?? body) !== undefined || !isPlainObject(json))
    reject(
      field,
      'this is no request to a stub',
      request,
      'e.g. { stub: carrier, post: /deliveries }, or { pay: $id } or { renew: $id } with an optional json object',
    );
  return id === undefined
    ? request
    : { ...request, stub, post: pay ? '/test/pay' : '/test/renew', json: { id, ...(json as object) } };
}

function isRoutes(stub: object): stub is StubSpec {
  return Object.keys(stub).every((key) => key.includes('/'));
}

function optionsOf(name: string, settings: StubSettings, file: ServiceFile): StubOptions {
  const field = `stubs.${name}`;
  const { module, run, webhook, objects, outcomes, auth } = settings;
  const { type = run === undefined && (name === 'stripe' || name === 'smtp') ? name : 'http' } = settings;
  const { host = type === 'stripe' ? 'api.stripe.com' : [] } = settings;
  const kind = (
    { stripe: 'the Stripe stub', smtp: 'an SMTP stub', http: `a stub ${module ? 'with' : 'without'} a module` } as const
  )[type];
  const allowed = ['type', 'host', ...SETTINGS[kind]];
  const unused = Object.keys(settings).find((key) => !allowed.includes(key));
  if (unused !== undefined) reject(field, `${kind} has no ${unused}`, unused, `some of ${allowed.join(', ')}`);
  return {
    type,
    hosts: [host].flat().map((each) => hostOf(each, `${field}.host`)),
    webhook: webhook === undefined ? undefined : endpointOf(webhook, type, name, file),
    module,
    run,
    objects,
    apiVersion: settings.api_version,
    outcomes,
    auth,
  };
}

function hostOf(text: string, field: string): FixedHost {
  const [, secure, host, port] = HOST.exec(text.toLowerCase()) ?? [];
  if (host === undefined || (port === undefined ? isLocalhost(host) : Number(port) > 65_535))
    reject(
      field,
      'this is not the address of a server',
      text,
      'e.g. api.carrier.example, *.carrier.example, localhost:4010 or https://carrier.example:9443',
    );
  return {
    host,
    port: port === undefined ? undefined : Number(port),
    isTls: secure === undefined ? undefined : secure === 's',
  };
}

function endpointOf(
  webhook: NonNullable<StubSettings['webhook']>,
  type: StubOptions['type'],
  stub: string,
  file: ServiceFile,
): WebhookEndpoint {
  const field = `stubs.${stub}.webhook`;
  const { to, api_version: apiVersion, ...settings } = typeof webhook === 'string' ? { to: webhook } : webhook;
  if (apiVersion !== undefined && type !== 'stripe')
    reject(field, 'only the Stripe stub has api_version', apiVersion, 'a webhook without api_version');
  const { signature = type === 'stripe' ? 'stripe' : 'standard', header, prefix, algorithm, encoding } = settings;
  if (signature !== 'hmac' && (header ?? prefix ?? algorithm ?? encoding) !== undefined)
    reject(field, 'header, prefix, algorithm and encoding describe a plain HMAC', signature, 'signature: hmac');
  const services = serverNames(file);
  const [, service = services.length === 1 ? services[0] : undefined, path] = WEBHOOK_TARGET.exec(to) ?? [];
  if (path === undefined || (service === undefined ? file.service === undefined : !services.includes(service)))
    reject(
      field,
      'the webhook names no endpoint of a service',
      to,
      services.map((name) => `${name}/PATH`).join(' or ') || '/PATH, in a file with service: COMMAND',
    );
  // `env` overrides the stub's variables, so the service verifies with that value.
  const own = { ...file.env, ...file.services[service ?? '']?.env }[webhookSecretVariable(stub)];
  return { ...(own && !own.includes('$') && { secret: own }), ...settings, apiVersion, signature, service, path };
}
