import java.io.FileReader;
import java.util.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.StringSerializer;

/** Sends each line of the input as a record with the given properties file, and prints it with its error, if any. */
public class SendLines {
  public static void main(String[] args) throws Exception {
    Properties settings = new Properties();
    settings.load(new FileReader(args[0]));
    try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      for (Scanner input = new Scanner(System.in); input.hasNextLine(); ) {
        String line = input.nextLine();
        producer.send(
            new ProducerRecord<>("ledger", line),
            (metadata, error) -> System.out.println("sent " + line + " " + (error == null ? "" : error)));
      }
    }
  }
}
