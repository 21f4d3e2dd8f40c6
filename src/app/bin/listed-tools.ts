/**
 * Tool metadata for the server's main thread, which only lists tools; worker threads load the implementations. In the
 * bundle, this module contains only names and descriptions, with no executable tool code.
 */
export { registry as listedTools } from '../../../tools/index.ts';
