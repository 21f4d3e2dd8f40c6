/** The request schema of `test_service`: the arguments of `test_implementation` that apply to a service. */
import * as z from 'zod';
import { copied, terse } from '../../src/runtime/schemas/unlisted.ts';
import { testRequestSchema, testResultSchema } from '../testing/schema.ts';
import { scanSchema } from './scan/schema.ts';
import { trialSchema } from './trial/schema.ts';

/** An agent that has only the tool list must be able to write a test file. */
const FILE_LANGUAGE =
  'Path of a test file (try drafts it): {service: node app.js, workers: {relay: node relay.js}, postgres or mysql: schema.sql or a migration command, ' +
  'sqlite: {path, schema}, redis, mongodb, rabbitmq or kafka: true, stubs: [provider], actions: [{post: /pay, headers, json, times: 2}], never: {NAME: SQL that must return no rows}, finally: same at the end}. ' +
  'Commands get PORT, DATABASE_URL, REDIS_URL, PROVIDER_URL; env: {DB: $DATABASE_URL} renames. SQL sees the tables, quorate.calls(stub, path, body, replayed), ' +
  'quorate.responses(status, body), quorate.redis(key, value).';

const SCENARIO_LANGUAGE =
  'One schedule, from a result or e.g. {"steps":[{"do":"drop","to":"A","at":"POST /charges"}]}. Actors: A, B, …; at: part of a statement; count: the nth. ' +
  'do: start(nodes), hold(node, at), drop(to: the response, or from; at), crash, pause(node, at).';

const { shape } = testRequestSchema;

export const serviceRequestSchema = z.strictObject({
  file: shape.file.unwrap().min(1).default('quorate.yaml').describe(FILE_LANGUAGE),
  scan: z
    .union([z.boolean(), z.string().min(1), z.array(z.string()).min(1)])
    .optional()
    .describe(
      "Finds races without actions or checks, from a HAR file or YAML request list. true: the file's scan: {recording: a command that calls $SERVICE_URL}.",
    ),
  try: z.boolean().optional().describe('Drafts and corrects the file.'),
  only: z.string().min(1).optional().describe('Route to scan.'),
  upgrade_from: shape.upgrade_from,
  strict: shape.strict,
  reference: shape.reference,
  update_serial: shape.update_serial,
  depth: shape.depth.describe("Default: the file's, or quick (likely schedules)."),
  seconds: terse(shape.seconds.describe('Search budget.')),
  schedules: shape.schedules,
  faults: shape.faults.describe('E.g. loss, kill; [] for races only.'),
  scenario: copied(shape.scenario.describe(SCENARIO_LANGUAGE)),
  runs: terse(shape.runs.describe('Repetitions of the scenario.')),
  trace: z.strictObject({}).optional().describe('{} returns all steps.'),
  shard: shape.shard,
  restart: shape.restart,
  threads: shape.threads,
  include: shape.include,
  response_format: shape.response_format,
});

/** A scan has no single run, so the fields that describe one are optional. */
export const serviceResultSchema = testResultSchema
  .partial({ mode: true, history: true, findings: true, faults: true, statistics: true, repeats: true, replay: true })
  .extend({
    scan: scanSchema.optional().describe('The result of a scan.'),
    trial: trialSchema.optional().describe('The result of try.'),
  });

export type ServiceRequest = z.output<typeof serviceRequestSchema>;
