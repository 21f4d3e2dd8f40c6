/** The syntax tree of a file in a form that all languages share. It has no comments, formatting or erased types. */
import type { FunctionRange, Site } from '../../../../kernel/services/code-change.ts';

export interface ModuleSyntax {
  /** Every identifier of the file. */
  readonly names: readonly string[];
  readonly statements: readonly StatementSyntax[];
}

export interface FunctionSyntax extends FunctionRange {
  /** The first one is the signature. */
  readonly statements: readonly StatementSyntax[];
}

/** A statement, or a member of a class or object. The statements of its blocks follow it in the same list. */
export interface StatementSyntax {
  /** Its place in the enclosing statements, and its tree without its blocks and functions. */
  readonly text: string;
  readonly lines: readonly number[];
  readonly functions: readonly FunctionSyntax[];
  /** The name of an import, a function or a class, and those of the declarations around it. */
  readonly declares: readonly string[];
  /** It is a top-level import, function or constant that has no effect unless code names it. */
  readonly isPassive: boolean;
}

/** A `Site`, with the index of its owner. */
export type SiteSyntax = Omit<Site, 'owner'> & { readonly owner?: number | undefined };

export interface ModuleReferences {
  readonly functions: readonly (FunctionRange & { readonly sites: readonly SiteSyntax[] })[];
  readonly mentions: readonly (SiteSyntax & { readonly name: string })[];
}
