package io.cornerstone.manual;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.queue.DeadLetter;
import io.cornerstone.recipes.queue.DeadLetters;
import io.cornerstone.recipes.queue.ItemOptions;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.queue.Worker;
import java.time.Duration;
import java.util.List;

/** The code of {@code docs/recipes/queues.md}. */
@SuppressWarnings("UnusedVariable")
abstract class QueuesPage extends Surroundings {
  void withCoordinator() throws Exception {
    CoordinatedQueue<String> photos = coordinator.queue("photos", Codec.UTF8);
    photos.put("photo 7");
    photos.onItem(4, photo -> shrink(photo)); // Up to four at a time in this instance.
  }

  void example1() throws Exception {
    WorkQueue<String> queue = new WorkQueue<>(sessions, "jobs", Codec.UTF8);
    queue.put("photo 7").join();

    try (Worker<String> worker =
        Worker.start(queue, 4, job -> List.of(Op.put("thumbnails/7", shrink(job.payload()))))) {
      shutdown.await();
    }
  }

  void example2() throws Exception {
    ItemOptions reminder =
        ItemOptions.DEFAULT.withDelay(Duration.ofHours(1)).withDeduplicationKey("order 7");
    String id = queue.submit("remind", reminder).join(); // A second call returns the same id.
    boolean wasWaiting = queue.cancel(id).join();
  }

  void example3() throws Exception {
    DeadLetters<String> dead = queue.deadLetters();
    for (DeadLetter<String> letter : dead.first(100).join()) {
      System.out.println(letter.payload() + " failed " + letter.deliveries() + " times");
      dead.replay(letter).join();
    }
  }
}
