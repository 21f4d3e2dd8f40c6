/**
 * The parsers of the programs that read a configuration. They often reject a text that looks right, and our own code
 * has no say.
 */
import { installedModule, withoutFences } from '../settings/program.ts';

interface Parser {
  readonly module: string;
  /** Throws, or returns the objections of the module to the value. */
  readonly objectionsTo: (value: unknown, module: never) => readonly unknown[];
}

const PARSERS = {
  'grpc-js': {
    module: '@grpc/grpc-js/build/src/service-config.js',
    objectionsTo: (value, { validateServiceConfig }: { validateServiceConfig: (config: unknown) => unknown }) => {
      validateServiceConfig(value);
      return [];
    },
  },
  'asl-validator': {
    module: 'asl-validator',
    objectionsTo: (value, validate: (machine: unknown) => { readonly errors: readonly unknown[] }) =>
      validate(value).errors,
  },
} satisfies Readonly<Record<string, Parser>>;

export type ParserName = keyof typeof PARSERS;
export const PARSER_NAMES = Object.keys(PARSERS) as [ParserName, ...ParserName[]];

export type Parsed =
  | { readonly refusal: string }
  /** `missing`: the parser is not installed, so nobody knows whether it takes the value. */
  | { readonly value: unknown; readonly missing?: string };

/** `text` is JSON, as a file or within the fences in which models like to put it. */
export function parseWith(name: ParserName, text: string): Parsed {
  try {
    const value: unknown = JSON.parse(withoutFences(text));
    const { module, objectionsTo }: Parser = PARSERS[name];
    const installed = installedModule(module);
    if (installed === undefined) return { value, missing: `${name} is not installed here` };
    const [first] = objectionsTo(value, installed as never);
    return first === undefined ? { value } : { refusal: `${name}: ${JSON.stringify(first)}` };
  } catch (error) {
    return { refusal: `${name}: ${error instanceof Error ? error.message : String(error)}` };
  }
}
