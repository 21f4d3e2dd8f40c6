// Forwards each message from `in` to `out`, at least once.
const amqp = require('amqplib');

void (async () => {
  const connection = await amqp.connect(process.env.AMQP_URL.replace('heartbeat=0', 'heartbeat=30'));
  const channel = await connection.createConfirmChannel();
  for (const queue of ['in', 'out']) await channel.assertQueue(queue);
  const forward = async (message) => {
    channel.sendToQueue('out', message.content);
    await channel.waitForConfirms();
    channel.ack(message);
  };
  await channel.consume('in', (message) => void forward(message));
})();
