import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;

@Entity
@Table(name = "bookings")
public class Booking {
  @Id String guest;
  String seat;
  String status = "held";
  Instant deadline;
  boolean notified;

  protected Booking() {}

  Booking(String guest, String seat, Instant deadline) {
    this.guest = guest;
    this.seat = seat;
    this.deadline = deadline;
  }
}
