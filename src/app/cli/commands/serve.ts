/**
 * `quorate serve`: runs the MCP server over stdio or HTTP. This file only parses the options; the server is injected.
 */

import type { Command } from 'commander';
import { defined } from '../../../kernel/defined.ts';
import { fail } from '../../../kernel/failure.ts';
import { shellQuote } from '../../../kernel/shell-words.ts';
import { requireRecipe } from '../../../runtime/processes/servers/test-files.ts';
import { TOOL_GROUPS } from '../../../runtime/registry/tool-groups.ts';
import { RESPONSE_FORMATS } from '../../../runtime/threads/response-format.ts';
import type { CliContext } from '../context.ts';
import { addCommand } from '../help.ts';
import { type CommonFlags, commonOptions, type ServeOptions } from './serve-options.ts';

interface ServeFlags extends Omit<CommonFlags, 'files'> {
  /** `true` for the flag without a folder. */
  readonly files?: readonly string[] | true;
  readonly limit?: readonly string[];
  readonly http?: string;
  readonly tokenEnv?: string;
  readonly publicUrl?: string;
  readonly stores?: string;
  readonly issuer?: string;
  readonly jwksUrl?: string;
  readonly audience?: string;
  readonly allowedHost?: readonly string[];
  readonly allowedOrigin?: readonly string[];
}

const TOKEN_VARIABLE = 'QUORATE_TOKEN';
/** Options that need HTTP, and options that need an issuer. */
const HTTP_FLAGS = {
  tokenEnv: '--token-env',
  publicUrl: '--public-url',
  issuer: '--issuer',
  jwksUrl: '--jwks-url',
  audience: '--audience',
  allowedHost: '--allowed-host',
  allowedOrigin: '--allowed-origin',
} as const;
const ISSUER_FLAGS = { jwksUrl: '--jwks-url', audience: '--audience' } as const;

const LOOPBACK = '127.0.0.1';
const PORT_MAX = 65_535;

export function addServeCommand(program: Command, cli: CliContext): void {
  const collect = (value: string, earlier: readonly string[] | true = []): readonly string[] =>
    earlier === true ? [value] : [...earlier, value];
  addCommand(program, 'serve', {
    summary: 'run the MCP server over stdio or HTTP',
    description:
      'Serves the tools over MCP: on standard input and output, or with --http as Streamable HTTP at /mcp. ' +
      'HTTP binds to 127.0.0.1 unless you specify a host; a non-loopback address requires a bearer token or an issuer.\n\n' +
      'On SIGTERM or SIGINT the server finishes running calls first; a second signal stops it immediately. ' +
      'Logs go to standard error.',
    examples: [
      ['quorate serve', 'serve over stdio, as an MCP host does'],
      ['quorate setup claude-code', 'add the server to a host'],
      ['quorate serve --answers brief --tools design,debug', 'fewer tokens for the model'],
      ['quorate serve --http 8765', 'HTTP for programs on this machine'],
      [
        'QUORATE_TOKEN=$(openssl rand -hex 32) quorate serve --http 0.0.0.0:8765',
        'HTTP for remote clients, with a token',
      ],
    ],
  })
    .option(
      '--answers <format>',
      `default response format: ${RESPONSE_FORMATS.join(', ')}; default concise; a call can override it`,
    )
    .option(
      '--tools <names>',
      `serve only these tools or groups: ${Object.keys(TOOL_GROUPS).join(', ')}; separated by commas`,
    )
    .option(
      '--files [folder...]',
      'let calls read files in these folders; default the working directory, or none over HTTP',
      collect,
    )
    .option(
      '--run <folder>',
      'let the test tools start the programs in this folder; without this option, they are not served',
    )
    .option(
      '--sources <file>',
      'let interpret_logs fetch from the telemetry stores in this file; over stdio, default QUORATE_SOURCES',
    )
    .option('--stores <names>', 'with --run, also let it run these recipes, e.g. etcd,redis')
    .option(
      '--limit <name=number>',
      'set a limit, e.g. threads=4; repeatable; docs/reference/serving.md lists the limits',
      collect,
    )
    .option(
      '--http <[host:]port>',
      'serve over HTTP, e.g. 8765, 0.0.0.0:8765 or [::1]:8765; port 0 selects a free port',
    )
    .option('--token-env <name>', `environment variable that holds the bearer token, default ${TOKEN_VARIABLE}`)
    .option('--public-url <url>', 'URL of the endpoint as clients see it, when it is behind a proxy')
    .option('--issuer <url>', 'accept access tokens from this OAuth issuer')
    .option('--jwks-url <url>', "URL of the issuer's key set, if its metadata does not provide one")
    .option('--audience <name>', 'audience that access tokens must have, default the public URL')
    .option('--allowed-host <host>', 'accept requests with this Host header; repeatable', collect)
    .option('--allowed-origin <host>', 'let web pages from this host call the server; repeatable', collect)
    .action((flags: ServeFlags) => cli.serve(serveOptions(flags, cli)));
}

function serveOptions(flags: ServeFlags, { registry, terminal }: CliContext): ServeOptions {
  requirePrerequisite('--http', flags.http, HTTP_FLAGS, flags);
  requirePrerequisite('--run', flags.run, { stores: '--stores' }, flags);
  const { files, limit: limits, ...others } = flags;
  const stores = flags.stores?.split(',').map((name) => requireRecipe(name.trim(), '--stores'));
  const common = {
    ...commonOptions({ ...others, ...defined({ files: files === true ? [] : files }) }, registry),
    ...defined({ limits, stores }),
  };
  if (flags.http === undefined) return common;
  requirePrerequisite('--issuer', flags.issuer, ISSUER_FLAGS, flags);
  const { publicUrl, issuer, jwksUrl, audience } = flags;
  return {
    ...common,
    http: {
      ...parseAddress(flags.http),
      allowedHosts: flags.allowedHost ?? [],
      allowedOrigins: flags.allowedOrigin ?? [],
      ...defined({
        bearerToken: bearerToken(flags, terminal.environment),
        publicUrl,
        oauth: issuer === undefined ? undefined : { issuer, ...defined({ jwksUrl, audience }) },
      }),
    },
  };
}

/** Ignoring an option that restricts access would leave the server more open than the operator believes. */
function requirePrerequisite(
  prerequisite: string,
  value: string | undefined,
  options: Readonly<Partial<Record<keyof ServeFlags, string>>>,
  flags: ServeFlags,
): void {
  if (value !== undefined) return;
  const names = Object.entries(options).filter(([flag]) => flags[flag as keyof ServeFlags] !== undefined);
  const [name] = names.map(([, option]) => option);
  if (name === undefined) return;
  fail('input/conflict', {
    message: `${name} has no effect without ${prerequisite}`,
    path: name,
    expected: `${name} together with ${prerequisite}`,
    nextStep: `Add ${prerequisite}, or omit ${name}. \`quorate serve --help\` shows examples.`,
  });
}

function bearerToken(
  { tokenEnv }: ServeFlags,
  environment: Readonly<Record<string, string | undefined>>,
): string | undefined {
  const token = environment[tokenEnv ?? TOKEN_VARIABLE] ?? '';
  if (token !== '') return token;
  return tokenEnv === undefined ? undefined : failOnTokenVariable(tokenEnv);
}

/** `PORT`, `HOST:PORT` or `[IPV6]:PORT`. */
function parseAddress(text: string): { readonly host: string; readonly port: number } {
  const [, bracketed, name, digits] = /^(?:(?:\[([0-9a-fA-F:.]+)\]|([^:[\]\s]+)):)?(\d{1,5})$/.exec(text) ?? [];
  const port = Number(digits);
  if (digits !== undefined && port <= PORT_MAX) return { host: bracketed ?? name ?? LOOPBACK, port };
  return fail('input/invalid', {
    message: 'the listen address is not valid',
    path: '--http',
    received: JSON.stringify(text.slice(0, 80)),
    expected: 'PORT, HOST:PORT or [IPV6]:PORT, with a port from 0 to 65535',
    nextStep: 'For example: quorate serve --http 127.0.0.1:8765',
  });
}

/** The user specified the variable explicitly, so starting without a token would be unsafe. */
function failOnTokenVariable(name: string): never {
  return fail('input/missing', {
    message: 'the environment variable that should hold the bearer token is not set',
    path: '--token-env',
    received: JSON.stringify(name.slice(0, 80)),
    nextStep: `Set it before starting: export ${shellQuote(name.slice(0, 80))}=$(openssl rand -hex 32)`,
  });
}
