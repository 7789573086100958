import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import java.time.ZoneId;

/** The application of the README, whose job the commands of the manual inspect. */
class Invoices {
  public static void main(String[] endpoint) throws InterruptedException {
    Coordinator coordinator = Coordinator.connect(endpoint[0]);
    Schedule nightly = Schedule.cron("0 2 * * MON-FRI", ZoneId.of("Europe/Berlin"));
    coordinator.schedule("invoices", nightly, run -> System.out.println("billed")).runNow();
    coordinator.awaitClose();
  }
}
