/**
 * The schema `$comment` that marks aliases and alternative forms, which a tool accepts because callers often try them.
 * They are omitted from the tool list, which costs tokens in every conversation.
 */
export const UNLISTED = 'unlisted';
