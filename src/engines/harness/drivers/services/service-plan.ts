/** The description of a service test, after the defaults of its test file have been applied. */
import type { Json } from '../../../../kernel/canonical-json.ts';
import type { ServiceCommand, TestbedSpec } from '../../../../kernel/testbed.ts';
import type { UserModule } from '../../../../kernel/user-module.ts';

export interface ServicePlan {
  readonly testbed: TestbedSpec;
  /** The long-running command of each actor that has one. */
  readonly processes: ReadonlyMap<string, ServiceCommand>;
  readonly workers: readonly string[];
  readonly setup: readonly ClientRequest[];
  readonly actions: readonly Action[];
  readonly checks: readonly Check[];
  readonly retry: { readonly attempts: number; readonly statuses: readonly (number | '5xx')[] };
  readonly pauseMs: number;
  /** The ports that actors may reach without a proxy. */
}

export interface Action {
  readonly actor: string;
  readonly requests: readonly ClientRequest[];
  /** Actions with the same identity are interchangeable. */
  readonly identity: string;
}

export type ClientRequest = (HttpAction | { readonly command: ServiceCommand }) & {
  /** Variables for later requests, each with a dotted path into the response. */
  readonly save: Readonly<Record<string, string>>;
};

export interface HttpAction {
  readonly method: string;
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly json?: Json | undefined;
  readonly form?: Readonly<Record<string, string>> | undefined;
  readonly body?: string | undefined;
  /** The status that counts as success, instead of any below 400. */
  readonly status?: number | undefined;
}

export type Check = { readonly name: string; readonly when: 'never' | 'finally' } & (
  | { readonly sql: string }
  | { readonly command: ServiceCommand }
  | { readonly module: UserModule }
);
