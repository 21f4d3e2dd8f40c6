/**
 * Servers that each keep an independent copy of the register and never communicate (Stateright
 * `examples/single-copy-register.rs`). One server is linearizable. Two are not: a client that puts to one server and
 * gets from the other reads null.
 */
import { integer } from '../../protocols/settings.ts';
import { actorSystem } from '../actors/actor-system.ts';
import { clientsSetting, networkSetting, serversSetting } from './actor-settings.ts';
import { defineModel } from './model-definition.ts';
import type { RegisterActors, RegisterScope, RegisterServer, RegisterSetup } from './register-clients.ts';
import { registerActors } from './register-clients.ts';

export const singleCopyRegisterModel = defineModel({
  name: 'single_copy_register',
  title: 'Single-copy register',
  description:
    'A register without replication, linearizable with one server but not with two (Stateright, examples/single-copy-register.rs).',
  settings: {
    clients: clientsSetting(2),
    servers: serversSetting(1, 1),
    network: networkSetting,
    putCount: integer('put_count', 1, [1, 3])('is the number of puts that each client performs before its get'),
  },
  build: (settings) => actorSystem(singleCopyRegister(settings)),
});

export type SingleCopySetup = RegisterScope & Pick<RegisterSetup<never, never>, 'putCount'>;

export function singleCopyRegister(setup: SingleCopySetup): RegisterActors<string | null, never> {
  return registerActors({ ...setup, server: singleCopyServer });
}

const singleCopyServer: RegisterServer<string | null, never> = {
  initial: () => null,
  receive: (_, value, from, message) => {
    switch (message.kind) {
      case 'put':
        return { state: message.value, sends: [{ to: from, message: { kind: 'put_ok', request: message.request } }] };
      case 'get':
        return { state: value, sends: [{ to: from, message: { kind: 'get_ok', request: message.request, value } }] };
      default:
        return undefined;
    }
  },
  describe: (value) => ({ value }),
  message: (message) => message,
};
