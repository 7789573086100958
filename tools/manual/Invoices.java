import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;

/** The application of the README, whose job the commands of the manual inspect. */
void main(String[] endpoint) throws InterruptedException {
  Coordinator coordinator = Coordinator.connect(endpoint[0]);
  Schedule nightly = Schedule.cron("0 2 * * MON-FRI", ZoneId.of("Europe/Berlin"));
  coordinator.schedule("invoices", nightly, _ -> IO.println("billed")).runNow();
  coordinator.awaitClose();
}
