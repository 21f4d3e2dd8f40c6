import io.github.resilience4j.retry.RetryRegistry;
import java.io.FileReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.retry.annotation.EnableRetry;
import org.springframework.web.client.ResourceAccessException;

/** Runs each generated configuration against a failing call, and prints the delays between attempts (in ms) as JSON. */
@EnableAutoConfiguration
@EnableRetry
public class Check {
  private static final int TRIES = 20;

  public static class Operation {
    final List<Long> attempts = new ArrayList<>();

    @WithRetries
    public void failWithRetries() {
      fail();
    }

    public void fail() {
      attempts.add(System.nanoTime());
      throw new ResourceAccessException("unavailable");
    }

    /** Runs a failing call and returns the delays between its attempts. */
    public List<Double> waits(Runnable call) {
      attempts.clear();
      try {
        call.run();
      } catch (ResourceAccessException expected) {
        // after the last attempt
      }
      List<Double> waits = new ArrayList<>();
      for (int retry = 1; retry < attempts.size(); retry++) waits.add((attempts.get(retry) - attempts.get(retry - 1)) / 1e6);
      return waits;
    }
  }

  @Bean
  Operation operation() {
    return new Operation();
  }

  /** The first argument is the name of the operation. */
  public static void main(String[] arguments) throws Exception {
    Map<String, Object> results = new TreeMap<>();
    results.put("kafka-producer", kafkaAttempts());
    results.put("temporal-java", Retries.ACTIVITY_OPTIONS.getRetryOptions().getMaximumAttempts());
    var application = new SpringApplication(Check.class);
    application.setDefaultProperties(Map.of(
        "spring.config.location", "file:resilience4j.yaml", "spring.main.banner-mode", "off", "logging.level.root", "error"));
    try (var context = application.run()) {
      Operation operation = context.getBean(Operation.class);
      var retry = context.getBean(RetryRegistry.class).retry(arguments[0]);
      List<Object> resilience4j = new ArrayList<>();
      List<Object> springRetry = new ArrayList<>();
      for (int each = 0; each < TRIES; each++) {
        resilience4j.add(operation.waits(() -> retry.executeRunnable(operation::fail)));
        springRetry.add(operation.waits(operation::failWithRetries));
      }
      results.put("resilience4j", resilience4j);
      results.put("spring-retry", springRetry);
    }
    System.out.println(results.toString().replaceAll("([\\w-]+)=", "\"$1\":"));
  }

  /** Parses the producer configuration, and rejects unknown names, which Kafka would only log. */
  private static int kafkaAttempts() throws Exception {
    Properties settings = new Properties();
    settings.load(new FileReader("kafka-producer.properties"));
    for (String name : settings.stringPropertyNames())
      if (!ProducerConfig.configNames().contains(name)) throw new IllegalArgumentException("unknown to Kafka: " + name);
    settings.put("bootstrap.servers", "localhost:9092");
    settings.put("key.serializer", ByteArraySerializer.class);
    settings.put("value.serializer", ByteArraySerializer.class);
    return 1 + new ProducerConfig(settings).getInt("retries");
  }
}
