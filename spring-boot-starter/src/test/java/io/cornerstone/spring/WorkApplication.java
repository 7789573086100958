package io.cornerstone.spring;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.integration.leader.event.OnGrantedEvent;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** An application for a JVM of its own, with each kind of background work. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableScheduling
@Import({WorkApplication.Work.class, WorkApplication.Requests.class})
public class WorkApplication {
  /** Writes the key {@code ran/<instance>/<work>} for each piece of work. */
  public static class Work {
    private final Coordinator coordinator;
    private final String instance;

    public Work(Coordinator coordinator, Environment environment) {
      this.coordinator = coordinator;
      this.instance = environment.getRequiredProperty("cornerstone.instance-name");
    }

    private void record(String work) {
      coordinator.client().kv().put("ran/" + instance + "/" + work, "").join();
    }

    @QueueListener("orders")
    public void ship(String order) {
      record("item " + order);
    }

    @TimerListener("reminders")
    public void remind(String order) {
      record("timer " + order);
    }

    @ScheduledJob(value = "sweep", every = "1s")
    public void sweep() {
      record("job");
    }

    @ScheduledJob(value = "export", onDemand = true)
    public void export() {
      record("export");
    }

    @Partitioned(value = "tenants", count = "1")
    public void serve(int partition) throws InterruptedException {
      record("partition");
      new CountDownLatch(1).await();
    }

    @LeaderOnly("outbox")
    public void relay() {
      record("leader");
    }

    @EventListener(OnGrantedEvent.class)
    public void onGranted() {
      record("role");
    }
  }

  @RestController
  public static class Requests {
    private final Coordinator coordinator;
    private final Codec<String> json;
    private final Work work;
    private final AtomicInteger ticks = new AtomicInteger();

    public Requests(Coordinator coordinator, JsonCodecs codecs, Work work) {
      this.coordinator = coordinator;
      this.json = codecs.of(String.class);
      this.work = work;
    }

    @PostMapping("/orders/{order}")
    @UnderLock("submission")
    public void submit(@PathVariable("order") String order) throws InterruptedException {
      coordinator.queue("orders", json).put(order);
      coordinator.timers("reminders", json).set(order, Schedule.at(Instant.now()), order);
    }

    @PostMapping("/export")
    public void export() throws InterruptedException {
      coordinator.job("export").runNow();
    }

    @Scheduled(fixedDelay = 100)
    public void tick() {
      work.relay();
      ticks.incrementAndGet();
    }

    @GetMapping("/ticks")
    public String ticks() {
      return ticks.toString();
    }
  }

  public static void main(String[] arguments) {
    SpringApplication.run(WorkApplication.class, arguments);
  }
}
