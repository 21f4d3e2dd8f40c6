/**
 * The schema `$comment` that marks aliases and alternative forms, which a tool accepts because callers often try them.
 * They are omitted from the tool list, which costs tokens in every conversation.
 */
export const UNLISTED = 'unlisted';

/** The schema `$comment` that marks an argument that the tool list shows without its description. */
export const TERSE = 'terse';

/** The schema `$comment` that marks an object that the tool list shows without its fields. */
export const COPIED = 'copied';

/** The schema `$comment` that marks an optional nested field that the tool list declares as a property. */
export const DECLARED = 'declared';
