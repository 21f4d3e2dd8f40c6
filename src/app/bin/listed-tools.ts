/**
 * The tools for a server that only lists them: calls load them in threads of their own. In the built program this
 * module holds their names and descriptions alone, with nothing that could be called.
 */
export { registry as listedTools } from '../../../tools/index.ts';
