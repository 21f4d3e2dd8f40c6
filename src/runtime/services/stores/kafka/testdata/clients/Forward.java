import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Forwards each record from `in` to `out`, at least once. */
public class Forward {
  public static void main(String[] args) throws Exception {
    Map<String, Object> settings = Map.of(
        "bootstrap.servers", System.getenv("KAFKA_BROKERS"), "group.id", "g", "auto.offset.reset", "earliest", "enable.auto.commit", false);
    var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    // Spring describes its topics at startup.
    producer.partitionsFor("out");
    Admin.create(settings).describeTopics(List.of("out")).allTopicNames().get();
    consumer.subscribe(List.of("in"));
    while (true) {
      var records = consumer.poll(Duration.ofSeconds(1));
      for (var record : records) producer.send(new ProducerRecord<>("out", record.value())).get();
      if (!records.isEmpty()) consumer.commitSync();
    }
  }
}
