package io.cornerstone.recipes.schedule;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.JobOptions;
import io.cornerstone.recipes.JobRun;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.server.ClusterInstance;
import io.cornerstone.server.JoinConfig;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * An application with jobs. It prints "event job due-time attempt instance millis" for its runs.
 */
final class JobProcess {
  record Job(String name, Duration period, Duration work) {}

  /** One job outlasts the grace of a shutdown, and one has another schedule in later versions. */
  static final List<Job> JOBS =
      List.of(
          new Job("quick", Duration.ofSeconds(1), Duration.ofMillis(100)),
          new Job("slow", Duration.ofSeconds(6), Duration.ofSeconds(5)),
          new Job("moving", Duration.ofSeconds(4), Duration.ofMillis(500)));

  static final JobOptions OPTIONS = JobOptions.DEFAULT.withRetries(1, Duration.ofMillis(100));

  private JobProcess() {}

  /** Takes its name, its version, "embedded" or "client", and the addresses. */
  public static void main(String[] arguments) throws InterruptedException {
    String name = arguments[0];
    Client client;
    if (arguments[2].equals("embedded")) {
      ClusterInstance instance =
          ClusterInstance.start(JoinConfig.of(arguments[3])).closeOnShutdown();
      instance.ready().join();
      client = instance.newClient();
    } else {
      client = Client.connect(arguments[3].split(",", -1));
    }
    CoordinatorOptions options =
        CoordinatorOptions.DEFAULT.withInstanceName(name).withSessionTtl(Duration.ofSeconds(5));
    Coordinator coordinator = Coordinator.of(client, options).closeOnShutdown();
    for (Job job : JOBS) {
      int parts = job.name().equals("moving") ? Integer.parseInt(arguments[1]) : 1;
      Schedule schedule = Schedule.every(job.period().dividedBy(parts));
      var _ =
          coordinator.schedule(job.name(), schedule, OPTIONS, run -> work(job, run, name)).status();
    }
    System.out.println(
        "ready "
            + client.cluster().memberList().join().members().stream()
                .flatMap(member -> member.clientUrls().stream())
                .collect(Collectors.joining(",")));
    coordinator.awaitClose();
  }

  private static void work(Job job, JobRun run, String instance) throws Exception {
    String id = job.name() + " " + run.scheduledAt() + " " + run.attempt() + " " + instance;
    String end = "interrupted";
    System.out.println("started " + id + " " + System.currentTimeMillis());
    try {
      Thread.sleep(job.work().toMillis());
      if (run.attempt() == 1 && run.scheduledAt().getEpochSecond() % 7 == 0) {
        end = "failed";
        throw new IOException("no bank");
      }
      end = "finished";
    } finally {
      System.out.println(end + " " + id + " " + System.currentTimeMillis());
    }
  }
}
