package io.cornerstone.spring.internal.actuator;

import io.cornerstone.client.Client;
import io.cornerstone.client.observe.RecipeObserver;
import io.cornerstone.spring.Partitioned;
import io.cornerstone.spring.QueueListener;
import io.cornerstone.spring.ScheduledJob;
import io.cornerstone.spring.TimerListener;
import io.cornerstone.spring.internal.DeclaredWork;
import io.cornerstone.spring.internal.Instrumentation;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;

/**
 * Lists what this instance holds, leads and works on. Only the states of jobs need the cluster, so
 * it also answers in an outage.
 */
@Endpoint(id = "cornerstone")
public final class HoldsEndpoint implements Instrumentation {
  private static final String ELECTION = "election";

  /** The client reports each scheduled job every ten seconds. */
  private static final Duration JOB_SILENCE_MAX = Duration.ofSeconds(30);

  /** The times at which the current holds began, oldest first. */
  private final Map<Recipe, List<Instant>> holds = new ConcurrentHashMap<>();

  private final Set<Client> observed = ConcurrentHashMap.newKeySet();

  /** When each job was last reported, also those of {@code Coordinator.schedule}. */
  private final Map<String, Instant> reportedJobs = new ConcurrentSkipListMap<>();

  private final InstantSource clock;
  private final DeclaredWork work;
  private final boolean runsBackgroundWork;
  private final UnaryOperator<List<Map<String, Object>>> addStates;

  private record Recipe(String kind, String name) {}

  /** The holds on one recipe, and the time of the oldest. */
  public record Held(String kind, String name, int count, Instant since) {}

  /**
   * The answer of the endpoint.
   *
   * @param backgroundEnabled false if the annotated methods in the lists do not run on this
   *     instance
   */
  public record Holdings(
      List<Held> holds,
      List<Held> leads,
      List<Map<String, Object>> jobs,
      List<Map<String, Object>> listeners,
      List<Map<String, Object>> timers,
      List<Map<String, Object>> partitions,
      boolean backgroundEnabled)
      implements OperationResponseBody {}

  final class Observer implements RecipeObserver {
    @Override
    public void jobMeasured(String name, Duration sinceSuccess) {
      if (reportedJobs.put(name, clock.instant()) == null) {
        forgetClosedJobs();
      }
    }

    @Override
    public void holdBegan(String kind, String name) {
      holds.merge(
          new Recipe(kind, name),
          List.of(clock.instant()),
          (old, added) -> Stream.concat(old.stream(), added.stream()).toList());
    }

    @Override
    public void holdEnded(String kind, String name, Duration held, Optional<String> lossCause) {
      Instant began = clock.instant().minus(held);
      holds.computeIfPresent(
          new Recipe(kind, name),
          (recipe, times) -> {
            List<Instant> rest = new ArrayList<>(times);
            rest.remove(
                Collections.min(
                    times, Comparator.comparing(time -> Duration.between(time, began).abs())));
            return rest.isEmpty() ? null : rest;
          });
    }
  }

  HoldsEndpoint(
      InstantSource clock,
      DeclaredWork work,
      boolean runsBackgroundWork,
      UnaryOperator<List<Map<String, Object>>> addStates) {
    this.addStates = addStates;
    this.clock = clock;
    this.work = work;
    this.runsBackgroundWork = runsBackgroundWork;
  }

  /** Does nothing for a client that it already observes. */
  @Override
  public void observe(Client client) {
    if (observed.add(client)) {
      var _ = client.observe(new Observer());
    }
  }

  @ReadOperation
  public Holdings holdings() {
    List<Held> all =
        holds.entrySet().stream()
            .map(entry ->
                new Held(
                    entry.getKey().kind(),
                    entry.getKey().name(),
                    entry.getValue().size(),
                    entry.getValue().get(0)))
            .sorted(Comparator.comparing(Held::name).thenComparing(Held::kind))
            .toList();
    return new Holdings(
        all.stream().filter(held -> !held.kind().equals(ELECTION)).toList(),
        all.stream().filter(held -> held.kind().equals(ELECTION)).toList(),
        addStates.apply(jobs()),
        work.describe(QueueListener.class),
        work.describe(TimerListener.class),
        work.describe(Partitioned.class),
        runsBackgroundWork);
  }

  private List<Map<String, Object>> jobs() {
    forgetClosedJobs();
    List<Map<String, Object>> jobs = new ArrayList<>(work.describe(ScheduledJob.class));
    Set<String> others = new TreeSet<>(reportedJobs.keySet());
    jobs.forEach(job -> others.remove(String.valueOf(job.get("name"))));
    others.forEach(name -> jobs.add(Map.of("name", name)));
    return jobs;
  }

  private void forgetClosedJobs() {
    Instant limit = clock.instant().minus(JOB_SILENCE_MAX);
    reportedJobs.values().removeIf(limit::isAfter);
  }
}
