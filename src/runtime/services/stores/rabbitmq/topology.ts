/** The exchanges, queues and bindings that clients have declared, each as the method that creates it. */
import type { Command, Fields } from './commands.ts';

export type Declaration = Pick<Command, 'name' | 'fields'>;

const INVERSES: Readonly<Record<string, string>> = {
  ExchangeDeclare: 'ExchangeDelete',
  QueueDeclare: 'QueueDelete',
  ExchangeBind: 'ExchangeUnbind',
  QueueBind: 'QueueUnbind',
};

export class Topology {
  private readonly declarations = new Map<string, Declaration>();

  /** Whether the command repeats a declaration. */
  has(command: Declaration): boolean {
    return command.name in INVERSES && this.declarations.has(keyOf(command));
  }

  queue(name: string | null): Fields | undefined {
    return this.declarations.get(`queue ${name}`)?.fields;
  }

  argumentOf(queue: string | null, name: string): unknown {
    return this.queue(queue)?.arguments?.[name];
  }

  /** Records a command that the broker has accepted. */
  apply({ name, fields }: Declaration): void {
    const isBuiltIn = name === 'ExchangeDeclare' && fields.exchange.startsWith('amq.');
    if (name in INVERSES && !fields.passive && !isBuiltIn)
      this.declarations.set(keyOf({ name, fields }), { name, fields });
    else if (name.endsWith('Unbind')) this.declarations.delete(keyOf({ name, fields }));
    else if (name === 'QueueDelete') this.remove(({ queue }) => queue === fields.queue);
    else if (name === 'ExchangeDelete')
      this.remove(({ exchange, source, destination }) => [exchange, source, destination].includes(fields.exchange));
  }

  /** Forgets the queues that the broker has deleted by itself. */
  reconcile(existing: ReadonlyMap<string, number>): void {
    this.remove(({ queue }) => queue !== undefined && !existing.has(queue));
  }

  all(): Declaration[] {
    return [...this.declarations.values()];
  }

  private remove(matches: (fields: Partial<Fields>) => boolean): void {
    for (const [key, { fields }] of this.declarations) if (matches(fields)) this.declarations.delete(key);
  }
}

export function inverseOf({ name, fields }: Declaration): Declaration {
  return { name: INVERSES[name] ?? name, fields };
}

export function difference(declarations: readonly Declaration[], others: readonly Declaration[]): Declaration[] {
  const keys = new Set(others.map(keyOf));
  return declarations.filter((each) => !keys.has(keyOf(each)));
}

function keyOf({ name, fields }: Declaration): string {
  const { queue, exchange, source, destination, routingKey } = fields;
  if (name === 'QueueDeclare') return `queue ${queue}`;
  if (name === 'ExchangeDeclare') return `exchange ${exchange}`;
  return JSON.stringify([queue, exchange, source, destination, routingKey, fields.arguments]);
}
