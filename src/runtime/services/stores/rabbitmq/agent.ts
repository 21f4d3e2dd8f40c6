/**
 * An Erlang script inside the broker, and its client. AMQP reveals neither routing nor dead-lettering, so the script
 * traces both. It also makes the broker compare message TTLs with the virtual clock.
 */
import type { Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { Inconclusive } from '../../../../kernel/services/testbed.ts';
import type { MessageLog } from './message-log.ts';

/** The records differ between RabbitMQ versions, so `Find` searches the traced arguments by record name. */
export const AGENT_SCRIPT = String.raw`
supervisor:terminate_child(rabbit_sup, rabbit_epmd_monitor_sup).
{ok, Listener} = gen_tcp:listen(0, [{ip, {127, 0, 0, 1}}, {packet, line}, {nodelay, true}]).
{ok, Port} = inet:port(Listener).
ok = file:write_file(os:getenv("AGENT_PORT_FILE"), integer_to_list(Port)).
{ok, Socket} = gen_tcp:accept(Listener).
gen_tcp:close(Listener).
Send = fun(Term) -> gen_tcp:send(Socket, [rabbit_json:encode(Term), $\n]) end.
Find = fun
  F(Tag, Term) when element(1, Term) =:= Tag -> [Term];
  F(Tag, Term) when is_tuple(Term) -> F(Tag, tuple_to_list(Term));
  F(Tag, Terms) when is_list(Terms) -> lists:append([F(Tag, Term) || Term <- Terms, is_tuple(Term) or is_list(Term)])
end.
Report = fun(Event, Queues, Message) ->
  [Content | _] = Find(content, Message),
  Body = iolist_to_binary(lists:reverse(element(tuple_size(Content), Content))),
  Send([Event, lists:usort([Name || {resource, _, queue, Name} <- Find(resource, Queues)]), base64:encode(Body)])
end.
Run = fun
  ("sync\n") -> os:system_time(second);
  ("depths\n") ->
    [[element(4, amqqueue:get_name(Q)), N] || Q <- rabbit_amqqueue:list(), {ok, N, _} <- [catch rabbit_amqqueue:stat(Q)]];
  ("purge\n") -> length([catch rabbit_amqqueue:purge(Q) || Q <- rabbit_amqqueue:list()]);
  ("expire\n") ->
    length([rabbit_amqqueue:notify_policy_changed(Q) || Q <- rabbit_amqqueue:list(), is_pid(amqqueue:get_pid(Q))])
end.
[begin code:ensure_loaded(Module), erlang:trace_pattern({Module, Function, '_'}, true, [global]) end
  || {Module, Function} <- [{rabbit_queue_type, deliver}, {rabbit_dead_letter, publish}]].
erlang:trace(processes, true, [call]).
fun Loop(Reply) ->
  receive
    {trace, _, call, {_, deliver, [Queues, Message | _]}} -> Report(routed, Queues, Message), Loop(Reply);
    {trace, _, call, {_, publish, [Message | Rest]}} -> Report(dead, Rest, Message), Loop(Reply);
    {tcp, _, Line} when Reply =:= none -> Result = Run(Line), erlang:trace_delivered(all), Loop(Result);
    {trace_delivered, _, _} -> Send([reply, Reply]), Loop(none);
    {tcp_closed, _} -> ok
  end
end(none).
`;

interface Replies {
  /** The broker's time of day, in seconds. */
  sync: number;
  depths: [queue: string, readyMessages: number][];
  purge: unknown;
  expire: unknown;
}

export class Agent {
  private readonly socket: Socket;
  private readonly pending: { resolve(reply: unknown): void; reject(error: Error): void }[] = [];

  constructor(socket: Socket, log: MessageLog) {
    this.socket = socket.on('close', () => this.rejectPending());
    createInterface(socket)
      .on('error', () => {})
      .on('line', (line) => {
        const [event, value, body] = JSON.parse(line) as [string, string[], string];
        if (event === 'reply') this.pending.shift()?.resolve(value);
        else if (event === 'routed') log.onRouted(value, Buffer.from(body, 'base64'));
        else log.onDeadLettered(value[0] ?? '', Buffer.from(body, 'base64'));
      });
  }

  /** The log has all earlier events when the reply arrives. */
  call<Name extends keyof Replies>(name: Name): Promise<Replies[Name]> {
    return new Promise((resolve, reject) => {
      this.pending.push({ resolve, reject });
      if (this.socket.destroyed) this.rejectPending();
      else this.socket.write(`${name}\n`);
    });
  }

  private rejectPending(): void {
    for (const call of this.pending.splice(0))
      call.reject(
        new Inconclusive(
          'store/failed',
          'RabbitMQ exited during the test: check its memory, and use version 3.10 to 4.2.',
        ),
      );
  }
}
