package io.cornerstone.manual;

import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedAccess;
import io.cornerstone.recipes.CoordinatedConfig;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.CoordinatedJob;
import io.cornerstone.recipes.CoordinatedLock;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.CoordinatedRateLimiter;
import io.cornerstone.recipes.CoordinatedReadWriteLock;
import io.cornerstone.recipes.CoordinatedSemaphore;
import io.cornerstone.recipes.CoordinatedSum;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.session.SessionKeeper;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;

/** The code in the Javadoc of the coordinator's types that no page of the manual shows. */
@SuppressWarnings("UnusedVariable")
abstract class TypeExamples extends Surroundings {
  void access() throws Exception {
    CoordinatedAccess both = coordinator.locks("accounts/7", "accounts/9");
    both.run(Duration.ofSeconds(5), hold -> transfer());
  }

  void lock() throws Exception {
    CoordinatedLock lock = coordinator.lock("locks/report");
    lock.run(Duration.ofSeconds(5), hold -> writeReport(hold.fencingToken()));
  }

  void readWriteLock() throws Exception {
    CoordinatedReadWriteLock index = coordinator.readWriteLock("locks/index");
    index.read().run(Duration.ofSeconds(5), hold -> search());
    index.write().run(Duration.ofSeconds(5), hold -> rebuild());
  }

  void semaphore() throws Exception {
    CoordinatedSemaphore uploads = coordinator.semaphore("uploads", 5);
    uploads.run(Duration.ofSeconds(30), permit -> upload(files));
  }

  void job() throws Exception {
    Schedule nightly = Schedule.cron("0 2 * * *", ZoneId.of("Europe/Berlin"));
    CoordinatedJob job = coordinator.schedule("clean-up", nightly, run -> cleanUp());
    job.runNow(); // One more run, on any instance.
  }

  void rateLimiter() throws Exception {
    CoordinatedRateLimiter quota = coordinator.rateLimiter("partner", 5, Duration.ofSeconds(1));
    quota.acquire();
    upload(files);
  }

  void config() throws Exception {
    CoordinatedConfig<Long> threads = coordinator.config("config/threads", Codec.DECIMAL, 4L);
    threads.follow(count -> resize(count)); // The current value, and then each change.
  }

  void queue() throws Exception {
    CoordinatedQueue<String> photos = coordinator.queue("queues/photos", Codec.UTF8);
    photos.onItem(4, photo -> shrink(photo)); // In each worker.
    photos.put("photo 7"); // In any instance.
  }

  void sum() throws Exception {
    CoordinatedSum orders = coordinator.shardedCounter("counters/orders", 16);
    orders.add(3);
    long total = orders.get();
  }

  void sessionKeeper() throws Exception {
    SessionKeeper sessions = coordinator.sessions();
    sessions.onSession(session -> report(session.leaseId()));
  }

  void registration() throws Exception {
    Registration following = coordinator.onLeaderChange("scheduler", leader -> route(leader));
    following.close();
  }

  void client() throws Exception {
    try (Client client = Client.connect("http://127.0.0.1:2379")) {
      client.kv().put("greeting", "hello").join();
      client.watch().prefix("config/").listen(event -> reload(event)).created().join();
    }
  }

  void coordinator() throws Exception {
    try (Coordinator coordinator = Coordinator.connect("http://127.0.0.1:2379")) {
      coordinator.lock("locks/report").run(Duration.ofSeconds(5), hold -> writeReport());
    }
  }

  void timers(Instant friday) throws Exception {
    CoordinatedTimers<String> reminders = coordinator.timers("reminders", Codec.UTF8);
    reminders.set("order-7", Schedule.at(friday), "call back");
    reminders.onDue(4, timer -> remind(timer.key(), timer.payload()));
  }

  void acquire(CoordinatedAccess uploads) throws Exception {
    try (CoordinatedHold permit = uploads.acquire(Duration.ofSeconds(5))) {
      upload();
    }
  }

  abstract void upload();

  abstract void transfer();

  abstract void search();

  abstract void rebuild();

  abstract void writeReport();

  abstract void remind(String key, String text);
}
