/** The settings of a stub in a service's test file. */
import * as z from 'zod';
import type { Json } from '../../../src/kernel/canonical-json.ts';

const text = z.string().trim().min(1);
const headerName = z.string().regex(/^[\w-]+$/);
const headerText = z.string().regex(/^[\x20-\x7e]*$/);
const apiVersion = z.string().regex(/^\d{4}-\d\d-\d\d(\.[a-z]+)?$/, 'expected a version such as 2025-03-31.basil');

const webhook = z.strictObject({
  to: text.describe('/PATH, or SERVICE/PATH.'),
  events: z.array(text).min(1).optional().describe('The subscribed types, e.g. [payment_intent.*]; default all.'),
  api_version: apiVersion
    .optional()
    .describe("The API version of Stripe's events; default that of the stub, or else of the latest call."),
  signature: z
    .enum(['stripe', 'standard', 'hmac'])
    .optional()
    .describe('Default stripe for Stripe, and otherwise standard.'),
  secret: text.optional().describe('Replaces the test value of NAME_WEBHOOK_SECRET.'),
  headers: z.record(headerName, headerText).optional().describe('Further headers, e.g. { Host: shop.example }.'),
  header: headerName.optional().describe('For hmac; default X-Signature.'),
  prefix: headerText.optional().describe('For hmac, e.g. sha256=.'),
  algorithm: z.enum(['sha1', 'sha256', 'sha512']).optional().describe('For hmac; default sha256.'),
  encoding: z.enum(['hex', 'base64']).optional().describe('For hmac; default hex.'),
});

export const stubSettings = z.strictObject({
  type: z
    .enum(['http', 'stripe', 'smtp'])
    .optional()
    .describe('Default stripe or smtp for a stub of that name, and otherwise http.'),
  host: z
    .union([text, z.array(text)])
    .optional()
    .describe('Addresses that are fixed in the source, e.g. api.carrier.example or localhost:4010.'),
  module: text.optional().describe('A JavaScript or TypeScript file that answers the calls.'),
  run: z
    .union([text, z.array(z.string()).min(1)])
    .optional()
    .describe('The command of a mock server, which listens on PORT.'),
  webhook: z.union([text, webhook]).optional().describe("The endpoint for the stub's events, e.g. /webhooks/stripe."),
  objects: z
    .array(z.object({ id: text }).catchall(z.json() as unknown as z.ZodType<Json, Json>))
    .optional()
    .describe('Existing Stripe objects, e.g. [{ id: price_1, unit_amount: 500, currency: usd }].'),
  api_version: apiVersion.optional().describe("The Stripe account's default API version, e.g. 2025-03-31.basil."),
  auth: z
    .boolean()
    .optional()
    .describe('Whether an SMTP stub offers AUTH; by default, unless the client lacks credentials.'),
  outcomes: z.boolean().optional().describe('false tries only the first outcome of each call.'),
});

export type StubSettings = z.output<typeof stubSettings>;
