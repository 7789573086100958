package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.shop.Instance.Event;
import io.cornerstone.client.Client;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.fault.Fault;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Runs three processes of the executable jar through an outage, a kill and a shutdown, and checks
 * their logs in {@code target}. All times are from the one clock of this machine.
 */
@WithCluster
class ThreeProcessesIT {
  private static final Duration TTL = Duration.ofSeconds(4);
  private static final Duration PERIOD = Duration.ofSeconds(2);
  private static final Duration LOCK_AT_MOST = Duration.ofSeconds(5);

  /**
   * etcd looks for expired leases twice a second, and the caller must get the event, on a busy
   * machine too. The balancer's own cache would take 35 s.
   */
  private static final Duration NOTICE = Duration.ofSeconds(16);

  private final List<Instance> instances = new ArrayList<>();
  private final Set<String> accepted = new HashSet<>();
  private int ordered;

  @AfterEach
  void killAll() {
    instances.forEach(instance -> instance.process.destroyForcibly().onExit().join());
  }

  @Test
  void keepsItsPromises(TestCluster cluster, Client client) throws Exception {
    for (String name : List.of("a", "b", "c")) {
      instances.add(new Instance(name, cluster.endpoints()));
    }
    awaitService(client, "welcome");

    outage(cluster);
    awaitService(client, "ahoy");

    Instance killed = awaitLeader();
    Instant death = kill(killed);
    shutDown(awaitLeader());
    awaitLeader();
    Instant end = Instant.now();
    until("another report", () -> isAfter(events("report written()"), end));
    until("four reports", () -> events("report written()").size() >= 4);
    until("all orders", () -> details("shipped order (\\d+)").containsAll(accepted));

    assertThat(accepted).isNotEmpty();
    checkReports();
    checkLeaders(killed, death);
    System.out.printf(
        "%d orders accepted and shipped, in %d deliveries%n",
        accepted.size(), events("packing order (\\d+)").size());
  }

  /** Waits until each instance has the new setting, and reaches all three. */
  private void awaitService(Client client, String greeting) {
    client.kv().withTimeout(TestCluster.PATIENCE).put("config/shop/shop.greeting", greeting).join();
    for (Instance caller : instances) {
      Set<String> answers = new HashSet<>();
      until(
          "three times " + greeting + " at " + caller,
          () -> {
            caller
                .ask("GET", "/relay")
                .filter(text -> text.startsWith(greeting))
                .ifPresent(answers::add);
            return answers.size() == 3;
          });
    }
  }

  private void outage(TestCluster cluster) throws InterruptedException {
    awaitLeader();
    order(instances.getFirst());
    try (Fault outage = cluster.faults().kill(cluster.member(0))) {
      Instant end = Instant.now().plus(TTL).plusSeconds(1);
      until(
          "the end of the sessions",
          () -> {
            assertThat(instances.getFirst().ask("GET", "/relay"))
                .as("a call in the outage")
                .isPresent();
            return !Instant.now().isBefore(end);
          });
      assertThat(isAfter(events("count begins()"), end.minusSeconds(1))).as("a leader").isFalse();
    }
  }

  /** Kills an instance while it has an order, and returns the last time at which it lived. */
  private Instant kill(Instance victim) throws InterruptedException {
    Instance caller = otherThan(victim);
    awaitPacking(victim, caller);
    Instant alive = Instant.now();
    victim.process.destroyForcibly().waitFor();
    Instant death = Instant.now();
    AtomicReference<Instant> lastFailure = new AtomicReference<>(death);
    until(
        "ten answers in a row", // The balancer takes the instances in turn.
        () -> {
          for (int inARow = 0; inARow < 10; inARow++) {
            Instant asked = Instant.now();
            if (caller.ask("GET", "/relay").isEmpty()) {
              lastFailure.set(asked);
              assertThat(asked).as("a failed call").isBefore(death.plus(TTL).plus(NOTICE));
              return false;
            }
          }
          return true;
        });
    System.out.printf(
        "callers left the killed instance after %d ms, with a TTL of %d ms%n",
        Duration.between(death, lastFailure.get()).toMillis(), TTL.toMillis());
    // This thread may have seen the death late, when another instance was already leading.
    return victim.events("count ()").stream()
        .map(Event::time)
        .filter(alive::isBefore)
        .max(Comparator.naturalOrder())
        .orElse(alive);
  }

  private void shutDown(Instance victim) {
    Instance caller = otherThan(victim);
    awaitPacking(victim, caller);
    victim.process.destroy();
    AtomicInteger calls = new AtomicInteger();
    Awaitility.await("the end of the shutdown")
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(20))
        .atMost(TestCluster.PATIENCE)
        .until(() -> {
          assertThat(caller.ask("GET", "/relay")).as("a call during the shutdown").isPresent();
          calls.incrementAndGet();
          return !victim.process.isAlive();
        });
    System.out.printf("none of %d calls failed during the shutdown%n", calls.get());
  }

  private void awaitPacking(Instance victim, Instance caller) {
    Instant start = Instant.now();
    until(
        "an order at " + victim,
        () -> {
          order(caller);
          return isAfter(victim.events("packing order (\\d+)"), start);
        });
  }

  private void order(Instance at) throws InterruptedException {
    for (int i = 0; i < 6; i++) { // One for each handler.
      String number = Integer.toString(++ordered);
      at.ask("POST", "/orders/" + number).ifPresent(_ -> accepted.add(number));
    }
  }

  private Instance awaitLeader() {
    Instant start = Instant.now();
    until("a leader", () -> isAfter(events("count begins()"), start));
    List<Event> counts = events("count begins()");
    return counts.getLast().instance();
  }

  /**
   * A run gets its lock between asking for it and logging. So of any two runs, one logs at least a
   * period after the other has asked, however long the processes pause.
   */
  private void checkReports() {
    record Run(Instant asked, Instant ran) {}
    List<Run> runs = new ArrayList<>();
    for (Instance instance : instances) {
      List<Event> locks =
          instance.events("Locked 'report', lock will be held at most until (\\S+Z)");
      List<Event> reports = instance.events("report written()");
      assertThat(locks).as("the locks of " + instance).hasSizeGreaterThanOrEqualTo(reports.size());
      for (int i = 0; i < reports.size(); i++) {
        Instant asked = Instant.parse(locks.get(i).detail()).minus(LOCK_AT_MOST);
        runs.add(new Run(asked, reports.get(i).time()));
      }
    }
    for (int i = 0; i < runs.size(); i++) {
      Run one = runs.get(i);
      for (Run other : runs.subList(0, i)) {
        boolean areApart =
            !one.ran().isBefore(other.asked().plus(PERIOD))
                || !other.ran().isBefore(one.asked().plus(PERIOD));
        assertThat(areApart).as("%s and %s are a period apart", one, other).isTrue();
      }
    }
    System.out.printf("%d reports, never two in a period%n", runs.size());
  }

  private void checkLeaders(Instance killed, Instant death) {
    List<Event> events = new ArrayList<>(events("count (begins with token \\d+|ends)"));
    events.add(new Event(killed, death, "ends"));
    events.sort(Comparator.comparing(Event::time));
    Optional<Instance> working = Optional.empty();
    List<Long> tokens = new ArrayList<>();
    for (Event event : events) {
      if (event.detail().equals("ends")) {
        working = working.filter(instance -> instance != event.instance());
      } else {
        assertThat(working).as("who else works at %s", event).isEmpty();
        working = Optional.of(event.instance());
        tokens.add(Long.valueOf(event.detail().replaceAll("\\D", "")));
      }
    }
    assertThat(tokens).isSorted();
    assertThat(Set.copyOf(tokens)).hasSizeGreaterThanOrEqualTo(4);
    System.out.printf(
        "%d counts by %d leaders, never two at once%n", tokens.size(), Set.copyOf(tokens).size());
  }

  private Instance otherThan(Instance victim) {
    return instances.stream()
        .filter(instance -> instance != victim && instance.process.isAlive())
        .findFirst()
        .orElseThrow();
  }

  private List<Event> events(String pattern) {
    return instances.stream()
        .flatMap(instance -> instance.events(pattern).stream())
        .sorted(Comparator.comparing(Event::time))
        .toList();
  }

  private List<String> details(String pattern) {
    return events(pattern).stream().map(Event::detail).toList();
  }

  private static boolean isAfter(List<Event> events, Instant time) {
    return events.stream().anyMatch(event -> event.time().isAfter(time));
  }

  private static void until(String what, Callable<Boolean> condition) {
    Awaitility.await(what).pollInSameThread().atMost(Duration.ofMinutes(5)).until(condition);
  }
}
