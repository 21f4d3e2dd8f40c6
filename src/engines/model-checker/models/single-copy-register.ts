/**
 * Servers that each keep a copy of the register of their own, and never talk to each other (Stateright
 * `examples/single-copy-register.rs`). With one server that is linearizable; with two it is not: who puts at one and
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
    'Servers with a copy each and no replication, linearizable with one server and not with two (Stateright, examples/single-copy-register.rs).',
  settings: {
    clients: clientsSetting(2),
    servers: serversSetting(1, 1),
    network: networkSetting,
    putCount: integer('put_count', 1, [1, 3])('is how many values each client puts before it gets'),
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
