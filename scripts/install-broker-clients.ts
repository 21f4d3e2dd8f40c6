/** Installs the clients of the broker tests in advance, so that concurrent tests do not install into the same folder. */
import { installClients } from '../src/runtime/services/stores/testdata/broker-clients.ts';

for (const broker of ['kafka', 'rabbitmq']) installClients(broker);
