import java.util.Scanner;
import org.flywaydb.core.Flyway;

/** Reads lines with a JDBC URL and a folder, and answers each with an empty line or an error. */
public class Apply {
  public static void main(String[] arguments) {
    for (Scanner input = new Scanner(System.in); input.hasNextLine(); ) {
      String[] words = input.nextLine().split("\t");
      try {
        // With its default lock, Flyway waits for itself in CREATE INDEX CONCURRENTLY.
        var settings = java.util.Map.of("flyway.postgresql.transactional.lock", "false");
        Flyway.configure().configuration(settings).dataSource(words[0], null, null)
            .locations("filesystem:" + words[1]).load().migrate();
        System.out.println();
      } catch (RuntimeException error) {
        System.out.println(error.toString().replaceAll("\\s+", " "));
      }
    }
  }
}
