/** Interrupts synchronous code that cannot poll a budget, such as a regular expression from the caller. */
import { type Context, createContext, Script } from 'node:vm';
import type { TimeoutRunner } from '../../kernel/call-services.ts';

let sandbox: { readonly script: Script; readonly context: Context } | undefined;

export const runWithTimeout: TimeoutRunner = (action, timeoutMs) => {
  sandbox ??= { script: new Script('action()'), context: createContext({}) };
  const { script, context } = sandbox;
  context.action = action;
  try {
    script.runInContext(context, { timeout: Math.max(1, Math.ceil(timeoutMs)) });
    return true;
  } catch (error) {
    if ((error as { readonly code?: unknown }).code === 'ERR_SCRIPT_EXECUTION_TIMEOUT') return false;
    throw error;
  } finally {
    context.action = undefined;
  }
};
