import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import kafka.server.KafkaConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.storage.internals.log.LogConfig;

/** Prints the settings of a broker or controller, a topic, a producer and a consumer, with their defaults. */
void main() {
  for (var keys : List.of(KafkaConfig.configDef().configKeys(), LogConfig.configKeys(),
      ProducerConfig.configDef().configKeys(), ConsumerConfig.configDef().configKeys()))
    for (var key : keys.values()) IO.println(key.name + "\t" + (key.hasDefault() ? text(key.defaultValue) : ""));
}

String text(Object value) {
  if (value instanceof List<?> items) return items.stream().map(this::text).collect(Collectors.joining(","));
  return value instanceof Class<?> type ? type.getName() : Objects.toString(value, "");
}
