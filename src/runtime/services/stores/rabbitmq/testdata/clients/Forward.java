import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;

/** Forwards each message from `in` to `out`, at least once. */
public class Forward {
  public static void main(String[] args) throws Exception {
    ConnectionFactory factory = new ConnectionFactory();
    factory.setHost(System.getenv("AMQP_HOST"));
    factory.setPort(Integer.parseInt(System.getenv("AMQP_PORT")));
    Channel channel = factory.newConnection().createChannel();
    channel.addShutdownListener(cause -> Runtime.getRuntime().halt(1));
    channel.confirmSelect();
    for (String queue : new String[] {"in", "out"}) channel.queueDeclare(queue, true, false, false, null);
    channel.basicConsume("in", (tag, message) -> {
      channel.basicPublish("", "out", null, message.getBody());
      try {
        channel.waitForConfirmsOrDie();
      } catch (InterruptedException error) {
        throw new IllegalStateException(error);
      }
      channel.basicAck(message.getEnvelope().getDeliveryTag(), false);
    }, tag -> {});
  }
}
