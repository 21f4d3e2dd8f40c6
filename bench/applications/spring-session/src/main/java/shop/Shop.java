package shop;

import javax.servlet.http.HttpSession;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.util.ClassUtils;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@SpringBootApplication
@RestController
public class Shop {
  /** The published fix is this opt-in bean, which the buggy release lacks. */
  static final String FIX = "org.springframework.session.jdbc.PostgreSqlJdbcIndexedSessionRepositoryCustomizer";

  public static void main(String[] args) {
    SpringApplication application = new SpringApplication(Shop.class);
    if (ClassUtils.isPresent(FIX, null)) application.getSources().add(FIX);
    application.run(args);
  }

  @PostMapping("/session/{name}/{value}")
  void set(HttpSession session, @PathVariable String name, @PathVariable String value) {
    session.setAttribute(name, value);
  }
}
