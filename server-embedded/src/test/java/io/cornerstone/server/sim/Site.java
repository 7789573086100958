package io.cornerstone.server.sim;

import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.server.autopilot.report.Report;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.instance.Host;
import io.cornerstone.testkit.simulation.internal.env.SimEvents;
import io.cornerstone.testkit.simulation.internal.env.SimNetwork;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The time, the network and the trace that the machines of self-forming clusters share. */
final class Site {
  private static final int TRACE_MAX = 120;

  private final String test;
  private final long seed;
  private final RandomGenerator random;
  private final SimEvents events = new SimEvents();
  private final SimNetwork network;
  private final List<SimInstance> machines = new ArrayList<>(); // Those that are up.
  private final Set<SimInstance> apart = new LinkedHashSet<>();
  private final Map<String, SimInstance> refusing = new HashMap<>(); // While no process is there.
  private final Set<List<Long>> cuts = new HashSet<>();
  private final Deque<String> trace = new ArrayDeque<>();
  private BiConsumer<SimInstance, String> calls = (from, url) -> {};
  private long latency;
  private long pulses;
  private @Nullable AssertionError failure;

  /**
   * @param test the class that replays the seed
   */
  Site(String test, long seed) {
    this.test = test;
    this.seed = TestSeeds.toRepeat(seed);
    this.random = new SplittableRandom(TestSeeds.vary(seed));
    this.network = new SimNetwork(events, random, id -> 0);
    events.after(0, this::route);
  }

  RandomGenerator random() {
    return random;
  }

  SimEvents events() {
    return events;
  }

  SimNetwork network() {
    return network;
  }

  /** Returns the machines that are up; they enter and leave the list themselves. */
  List<SimInstance> machines() {
    return machines;
  }

  /**
   * The process of a machine has ended.
   *
   * @param isKernelUp whether its port refuses connections from now on
   */
  void stopped(SimInstance machine, boolean isKernelUp) {
    machines.remove(machine);
    refusing.compute(machine.url(), (url, before) -> isKernelUp ? machine : null);
  }

  /** Runs a scenario, with the log lines of the instances in the trace. */
  void traced(Runnable scenario) {
    final ServerLog.Sink before =
        ServerLog.copyTo((level, line, cause) -> {
          if (line.contains(": name=")) {
            trace(line);
          }
        });
    try {
      scenario.run();
    } finally {
      ServerLog.copyTo(before);
    }
  }

  <T> List<T> shuffled(List<T> some) {
    final List<T> all = new ArrayList<>(some);
    Collections.shuffle(all, new Random(random.nextLong()));
    return all;
  }

  /** Sets who is told of each call between instances. */
  void onCall(BiConsumer<SimInstance, String> listener) {
    calls = listener;
  }

  /** Returns the number of pulses that leaders have sent. */
  long pulses() {
    return pulses;
  }

  /** Gives the messages between instances one delay. Otherwise a few of them stall for long. */
  void setLatency(long nanos) {
    latency = nanos;
  }

  /** Separates these machines from the others. */
  void partition(List<SimInstance> side) {
    trace("apart: " + side.stream().map(SimInstance::url).toList());
    apart.clear();
    apart.addAll(side);
  }

  boolean areConnected(SimInstance one, SimInstance other) {
    return isSameSide(one, other) && one.secrets().fit(other.secrets());
  }

  private boolean isSameSide(SimInstance one, SimInstance other) {
    return apart.contains(one) == apart.contains(other);
  }

  /** Cuts the links between members that are apart, or that dial an old address. */
  private void route() {
    events.after(20 * SimEvents.MILLI, this::route);
    final List<SimInstance> members =
        machines.stream().filter(one -> one.member().isPresent()).toList();
    for (SimInstance from : members) {
      for (SimInstance to : members) {
        if (from.member().isPresent()
            && to.member().isPresent()
            && from.member().get().clusterId() == to.member().get().clusterId()) {
          final List<Long> link =
              List.of(from.member().get().memberId(), to.member().get().memberId());
          final boolean isCut = !areConnected(from, to) || !from.dials(link.get(1), to.url());
          if (isCut ? cuts.add(link) : cuts.remove(link)) {
            network.setCut(link.get(0), link.get(1), isCut);
          }
        }
      }
    }
  }

  CompletableFuture<Report> call(
      SimInstance from, String url, Report report, Duration timeout, Runnable onPulse) {
    final CompletableFuture<Report> result = new CompletableFuture<>();
    calls.accept(from, url);
    events.after(timeout.toNanos(), () -> result.cancel(false));
    events.after(
        delay(),
        () -> {
          final Optional<SimInstance> to =
              machines.stream().filter(m -> m.isUp() && m.url().equals(url)).findFirst();
          final SimInstance former = refusing.get(url);
          if (to.isEmpty() && former != null && isSameSide(from, former)) {
            result.completeExceptionally(new Host.PortRefusedException(url));
          } else if (to.isEmpty()) {
            result.cancel(false);
          } else if (areConnected(from, to.get())) {
            var _ =
                to.get()
                    .called(report, () -> pulse(to.get(), from, result, onPulse))
                    .whenComplete((answer, lost) ->
                        sendBack(
                            to.get(),
                            from,
                            lost == null
                                ? () -> result.complete(answer)
                                : () -> result.cancel(false)));
          } else if (isSameSide(from, to.get())) {
            result.completeExceptionally(new Host.OtherSecretException(url));
          }
        });
    return result;
  }

  private void pulse(
      SimInstance from, SimInstance to, CompletableFuture<?> call, Runnable onPulse) {
    pulses++;
    sendBack(
        from,
        to,
        () -> {
          if (!call.isDone()) {
            onPulse.run();
          }
        });
  }

  private void sendBack(SimInstance from, SimInstance to, Runnable arrival) {
    if (isSameSide(from, to)) {
      events.after(delay(), arrival);
    }
  }

  private long delay() {
    if (latency > 0) {
      return latency;
    }
    final boolean isSlow = random.nextInt(200) == 0 && events.hasRareDelays();
    return random.nextLong((isSlow ? 500 : 20) * SimEvents.MILLI);
  }

  void run(long nanos) {
    events.runUntil(events.now() + nanos);
    if (failure != null) {
      throw failure; // The code under test caught the failure.
    }
  }

  void await(String what, BooleanSupplier condition) {
    final long until = events.now() + 90 * SimEvents.SECOND;
    while (!condition.getAsBoolean()) {
      check(events.now() < until, "waited in vain for " + what);
      run(10 * SimEvents.MILLI);
    }
  }

  void trace(String line) {
    if (trace.size() == TRACE_MAX) {
      trace.remove();
    }
    trace.add("%9.3f s  %s".formatted(events.now() / 1e9, line));
  }

  List<String> lastEvents() {
    return List.copyOf(trace);
  }

  void check(boolean holds, String what) {
    if (!holds) {
      throw failure(what, null);
    }
  }

  /** Marks the run as failed. Returns the first failure of the run. */
  AssertionError failure(String what, @Nullable Throwable cause) {
    if (failure == null) {
      failure =
          new AssertionError(
              "%s\nreplay with -Dtest=%s -Dcornerstone.seed=%d\n  %s"
                  .formatted(what, test, seed, String.join("\n  ", trace)),
              cause);
    }
    return failure;
  }
}
