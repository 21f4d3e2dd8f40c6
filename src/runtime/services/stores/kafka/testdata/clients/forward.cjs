// Forwards each record from `in` to `out`, at least once.
const { Kafka } = require('kafkajs');

void (async () => {
  const kafka = new Kafka({ brokers: [process.env.KAFKA_BROKERS] });
  const [consumer, producer] = [kafka.consumer({ groupId: 'g' }), kafka.producer()];
  await producer.connect();
  await consumer.subscribe({ topic: 'in', fromBeginning: true });
  await consumer.run({ eachMessage: ({ message: { value } }) => producer.send({ topic: 'out', messages: [{ value }] }) });
})();
