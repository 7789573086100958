package io.cornerstone.it.process;

import static io.cornerstone.it.process.InstanceFixture.DAY;

import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.server.ClusterInstance;
import java.nio.file.Path;

/**
 * Writes the directory {@code waiting} of a {@link Fixture}: an instance whose process died while a
 * thread held one lock and waited for another. It runs on the jar of a release, so it may use only
 * the API of 0.7.0.
 */
final class WaitNoteFixture {
  private WaitNoteFixture() {}

  /** The arguments are the data directory and a free port. */
  public static void main(String[] arguments) throws Exception {
    ClusterInstance instance =
        InstanceFixture.start(Path.of(arguments[0]), Integer.parseInt(arguments[1]));
    instance.ready().join();
    Coordinator coordinator =
        Coordinator.of(instance.newClient(), CoordinatorOptions.DEFAULT.withSessionTtl(DAY));
    Thread main = Thread.currentThread();
    Thread killer =
        new Thread(() -> {
          try {
            InstanceFixture.awaitKey(coordinator.client(), "inner!about/waits-");
            Runtime.getRuntime().halt(0); // Closing would delete the keys of the session.
          } finally {
            main.interrupt();
          }
        });
    coordinator.lock("outer").acquire(DAY);
    new Mutex(coordinator.sessions().current().orElseThrow(), "inner").acquire().join();
    killer.start();
    coordinator.lock("inner").run(DAY, hold -> {});
  }
}
