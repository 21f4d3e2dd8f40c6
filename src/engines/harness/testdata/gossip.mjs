/** Messages that spread along a line of nodes; `no-retry` sends each only once. */
export const MISTAKES = { 'no-retry': 'a message that the network loses is not sent again' };

const RETRY_MS = 200;

export function createGossip({ id, ids, send, after, mistake }) {
  const seen = new Set();
  const place = ids.indexOf(id);
  const neighbours = [ids[place - 1], ids[place + 1]].filter((each) => each !== undefined);
  const missing = new Map(neighbours.map((each) => [each, new Set()]));
  const tell = (to) => {
    const messages = [...missing.get(to)];
    if (messages.length > 0) send(to, { type: 'gossip', messages });
  };
  const learn = (message, from) => {
    if (seen.has(message)) return;
    seen.add(message);
    for (const [to, unacknowledged] of missing) {
      if (to === from) continue;
      if (mistake === 'no-retry') send(to, { type: 'gossip', messages: [message] });
      else unacknowledged.add(message);
    }
  };
  const retry = () => {
    for (const to of missing.keys()) tell(to);
    after(RETRY_MS, retry);
  };
  if (mistake !== 'no-retry') retry();
  return (from, body) => {
    const reply = (answer) => send(from, { ...answer, in_reply_to: body.msg_id });
    if (body.type === 'topology') reply({ type: 'topology_ok' });
    if (body.type === 'read') reply({ type: 'read_ok', messages: [...seen] });
    if (body.type === 'broadcast') {
      learn(body.message, from);
      reply({ type: 'broadcast_ok' });
    }
    if (body.type === 'gossip') {
      for (const message of body.messages) learn(message, from);
      send(from, { type: 'gossip_ok', messages: body.messages });
    }
    if (body.type === 'gossip_ok') for (const message of body.messages) missing.get(from).delete(message);
  };
}
