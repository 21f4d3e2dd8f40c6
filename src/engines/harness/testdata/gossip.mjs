/** Gossip broadcast along a line of nodes. The seeded bug `no-retry` sends each message only once. */
export const SEEDED_BUGS = { 'no-retry': 'a message that the network loses is not sent again' };

const RETRY_MS = 200;

export function createGossip({ id, ids, send, after, bug }) {
  const seen = new Set();
  const position = ids.indexOf(id);
  const neighbors = [ids[position - 1], ids[position + 1]].filter((each) => each !== undefined);
  const missing = new Map(neighbors.map((each) => [each, new Set()]));
  const sendMissing = (to) => {
    const messages = [...missing.get(to)];
    if (messages.length > 0) send(to, { type: 'gossip', messages });
  };
  const learn = (message, from) => {
    if (seen.has(message)) return;
    seen.add(message);
    for (const [to, unacknowledged] of missing) {
      if (to === from) continue;
      if (bug === 'no-retry') send(to, { type: 'gossip', messages: [message] });
      else unacknowledged.add(message);
    }
  };
  const retry = () => {
    for (const to of missing.keys()) sendMissing(to);
    after(RETRY_MS, retry);
  };
  if (bug !== 'no-retry') retry();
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
