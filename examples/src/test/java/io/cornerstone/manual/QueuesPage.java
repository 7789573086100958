package io.cornerstone.manual;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.queue.DeadLetter;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.PermanentFailureException;
import io.cornerstone.recipes.queue.PostponeException;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.queue.Worker;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The code of {@code docs/recipes/queues.md}. */
@SuppressWarnings("UnusedVariable")
abstract class QueuesPage extends Surroundings {
  void withCoordinator() throws Exception {
    CoordinatedQueue<String> photos = coordinator.queue("photos", Codec.UTF8);
    photos.put("photo 7");
    photos.onItem(4, photo -> shrink(photo)); // Up to four at a time in this instance.
    long backlog = photos.counts().waiting();
  }

  void onOwnThread(CoordinatedQueue<String> photos) throws Exception {
    try (Delivery<String> photo = photos.take()) {
      shrink(photo.payload());
      photo.ack().join(); // Without this, closing returns the item to the queue.
    }
  }

  void example1() throws Exception {
    WorkQueue<String> queue = new WorkQueue<>(sessions, "jobs", Codec.UTF8);
    queue.put("photo 7").join();

    try (Worker<String> worker =
        Worker.start(queue, 4, job -> List.of(Op.put("thumbnails/7", shrink(job.payload()))))) {
      shutdown.await();
    }
  }

  void failures() {
    QueueOptions patient =
        QueueOptions.DEFAULT
            .withBackoff(Duration.ofSeconds(5), Duration.ofMinutes(30))
            .withDeliveriesMax(20); // About six hours in all.
    CoordinatedQueue<String> photos = coordinator.queue("photos", Codec.UTF8, patient);
    photos.onItem(
        4,
        photo -> {
          if (photo.isBlank()) {
            // The item becomes a dead letter at once.
            throw new PermanentFailureException("the photo has no name");
          }
          shrink(photo);
        });
  }

  abstract HttpResponse<Void> post(String event) throws IOException;

  void postponing() {
    CoordinatedQueue<String> webhooks = coordinator.queue("webhooks", Codec.UTF8);
    webhooks.onItem(
        4,
        event -> {
          HttpResponse<Void> response = post(event);
          Optional<String> wait = response.headers().firstValue("Retry-After");
          if (response.statusCode() == 429 && wait.isPresent()) {
            // The header may also be a date, which this example treats as a failure.
            long seconds = Math.max(1, Long.parseLong(wait.get()));
            throw new PostponeException(Duration.ofSeconds(seconds));
          }
          if (response.statusCode() >= 300) {
            throw new IOException("status " + response.statusCode());
          }
        });
  }

  void timeout() {
    QueueOptions limited = QueueOptions.DEFAULT.withTimeout(Duration.ofMinutes(2));
    coordinator.queue("photos", Codec.UTF8, limited).onItem(4, photo -> shrink(photo));
  }

  void deadLetters(CoordinatedQueue<String> photos) throws Exception {
    for (DeadLetter<String> letter : photos.deadLetters(100)) {
      letter.lastFailure().ifPresent(last -> IO.println(last.worker() + ": " + last.error()));
    }
    long replayed = photos.replayAll();
  }
}
