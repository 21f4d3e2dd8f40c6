/** Finds out whether the recording is a HAR file, a list of requests or a command, and reads it. */

import { readHar } from '../../../src/engines/services/recording/har.ts';
import { Recording } from '../../../src/engines/services/recording/recording.ts';
import { fail, renderReceived } from '../../../src/kernel/failure.ts';
import type { ServiceCommand, TestbedServices, TestbedSpec } from '../../../src/kernel/testbed.ts';
import { checkDocument } from '../../../src/runtime/registry/check-input.ts';
import { requestOf } from '../file/load-actions.ts';
import { reject } from '../file/reject-field.ts';
import { type FileRequest, type ServiceFile, serviceFileSchema } from '../file/service-file-schema.ts';

const FILE_NAME = /\.(?:har|har\.gz|json|ya?ml)$/i;
export const USAGE =
  'For example: quorate scan session.har, quorate scan requests.yaml, or quorate scan -- sh smoke.sh.';

/** `argument` is relative to the working directory, and the key of the test file to `directory`. */
export async function loadRecording(
  argument: string | readonly string[] | undefined,
  file: ServiceFile,
  { directory, services: named = {} }: TestbedSpec,
  services: TestbedServices,
): Promise<Recording | { readonly command: ServiceCommand }> {
  const given = argument ?? file.scan?.recording;
  if (given === undefined) return failOnRecording('there is no recording', undefined);
  // An inline command would let a caller without write access choose what runs.
  if (services.isConfined && argument !== undefined && !(typeof argument === 'string' && FILE_NAME.test(argument)))
    reject(
      'scan.recording',
      'a command must be in the test file',
      argument,
      'scan: { recording: sh smoke.sh }, with "scan":true',
    );
  if (typeof given !== 'string')
    return argument === undefined ? fromList(given as FileRequest[], file) : { command: argument };
  if (!FILE_NAME.test(given) || (argument === undefined && /\s/.test(given))) return { command: given };
  const document = await services.readRecording(argument === undefined ? directory : '.', given);
  if (Array.isArray(document)) {
    const source = {
      name: given,
      nextStep: 'For example: [{ post: /orders, save: { id: id } }, { post: /orders/$id/pay }]',
    };
    return fromList(checkDocument(serviceFileSchema.shape.setup, document, source), file);
  }
  const entries = (document as { log?: { entries?: unknown } } | null)?.log?.entries;
  if (!Array.isArray(entries)) return failOnRecording('the file has neither log.entries nor a list of requests', given);
  const names = Object.keys(named);
  return readHar(entries, originsOf(file, names), names[0]);
}

function fromList(requests: readonly FileRequest[], file: ServiceFile): Recording {
  const recording = new Recording();
  for (const [index, request] of requests.entries())
    recording.entries.push({ number: index + 1, request: requestOf(request, `scan.recording[${index}]`, file) });
  return recording;
}

function originsOf({ scan }: ServiceFile, services: readonly string[]): Map<string, string | undefined> {
  const { origin = {} } = scan ?? {};
  if (typeof origin === 'string') return new Map([[new URL(origin).origin, services[0]]]);
  const stranger = Object.keys(origin).find((name) => !services.includes(name));
  if (stranger !== undefined)
    reject('scan.origin', 'there is no such service', stranger, services.join(', ') || 'one URL');
  return new Map(Object.entries(origin).map(([service, url]) => [new URL(url).origin, service]));
}

function failOnRecording(message: string, received: unknown): never {
  return fail('input/invalid', {
    message,
    path: 'recording',
    received: renderReceived(received),
    expected:
      'a HAR file, a list of requests, or a command that calls $SERVICE_URL; as an argument, or as scan.recording in the test file',
    nextStep: USAGE,
  });
}
