import java.util.ArrayList;
import java.util.List;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.retry.RetryTemplate;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.web.client.ResourceAccessException;

/** Uses the generated settings as an annotation and in code, and prints the delays between attempts (in ms) as JSON. */
@Configuration
@EnableResilientMethods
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
        throw new IllegalStateException("no failure");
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

  public static void main(String[] arguments) {
    try (var context = new AnnotationConfigApplicationContext(Check.class)) {
      Operation operation = context.getBean(Operation.class);
      var template = new RetryTemplate(WithRetries.POLICY);
      List<Object> waits = new ArrayList<>();
      for (int each = 0; each < TRIES; each++) {
        waits.add(operation.waits(operation::failWithRetries));
        waits.add(operation.waits(() -> template.invoke((Runnable) operation::fail)));
      }
      System.out.println("{\"spring-framework\":" + waits + "}");
    }
  }
}
