/** Validates configurations with the target programs' own parsers, which often reject text that looks correct. */
import { installedModule, withoutFences } from '../settings/program.ts';

interface Parser {
  readonly module: string;
  /** Returns the module's validation errors, or throws. */
  readonly validate: (value: unknown, module: never) => readonly unknown[];
}

const PARSERS = {
  'grpc-js': {
    module: '@grpc/grpc-js/build/src/service-config.js',
    validate: (value, { validateServiceConfig }: { validateServiceConfig: (config: unknown) => unknown }) => {
      validateServiceConfig(value);
      return [];
    },
  },
  'asl-validator': {
    module: 'asl-validator',
    validate: (value, validate: (machine: unknown) => { readonly errors: readonly unknown[] }) =>
      validate(value).errors,
  },
} satisfies Readonly<Record<string, Parser>>;

export type ParserName = keyof typeof PARSERS;
export const PARSER_NAMES = Object.keys(PARSERS) as [ParserName, ...ParserName[]];

export type Parsed =
  | { readonly rejection: string }
  /** `missing` is set if the parser is not installed, in which case the value is unchecked. */
  | { readonly value: unknown; readonly missing?: string };

/** `text` is JSON, optionally inside a Markdown code fence. */
export function parseWith(name: ParserName, text: string): Parsed {
  try {
    const value: unknown = JSON.parse(withoutFences(text));
    const { module, validate }: Parser = PARSERS[name];
    const installed = installedModule(module);
    if (installed === undefined) return { value, missing: `${name} is not installed here` };
    const [first] = validate(value, installed as never);
    return first === undefined ? { value } : { rejection: `${name}: ${JSON.stringify(first)}` };
  } catch (error) {
    return { rejection: `${name}: ${error instanceof Error ? error.message : String(error)}` };
  }
}
