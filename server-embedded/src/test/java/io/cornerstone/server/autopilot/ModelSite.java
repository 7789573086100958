package io.cornerstone.server.autopilot;

import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.server.autopilot.cluster.Timing;
import io.cornerstone.server.autopilot.discovery.Seeds;
import io.cornerstone.server.autopilot.report.Report;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The time and the network of some {@link ModelHost}s. It is much cheaper than the simulation with
 * real members, so that a test can try thousands of cases. Times are in milliseconds.
 */
final class ModelSite {
  static final Timing TIMING = new Timing(1000);

  /** The wall clocks show this time at first. */
  static final long EPOCH = 1_000_000;

  /** What happens to a call. */
  enum Link {
    WORKS,
    /** It fails at once, as before a sidecar is up, or behind a proxy that closes connections. */
    REFUSES,
    TIMES_OUT,
    OTHER_SECRET
  }

  private record Event(long at, long number, Runnable action) {}

  final Random random = new Random(TestSeeds.vary(1));
  long now;

  /** The time that a call takes in each direction. */
  long latency;

  /** Returns the link from the first address to the second. */
  BiFunction<String, String, Link> links = (from, to) -> Link.WORKS;

  /** Gets the address and the report of each call. */
  BiConsumer<String, Report> onCall = (to, question) -> {};

  /** Runs after each step. */
  Runnable check = () -> {};

  private final Map<String, ModelHost> hosts = new TreeMap<>();
  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::number));
  private final List<String> trace = new ArrayList<>();
  private long numbers;

  /** Adds a machine with an empty disk, in place of any other at this address. */
  ModelHost add(String url, Seeds seeds) {
    final ModelHost host = new ModelHost(this, url, seeds);
    final ModelHost replaced = hosts.put(url, host);
    if (replaced != null) {
      replaced.kill();
    }
    return host;
  }

  List<ModelHost> hosts() {
    return List.copyOf(hosts.values());
  }

  /** Returns the leaders that could grant a lock now. */
  List<ModelHost> serving() {
    return hosts.values().stream().filter(ModelHost::serves).toList();
  }

  /** Returns the member that runs at an address, if the link to it works. */
  @Nullable ModelMember memberAt(String from, String to) {
    final ModelHost host = hosts.get(to);
    return host != null && !host.isMemberFrozen && link(from, to) == Link.WORKS
        ? host.member()
        : null;
  }

  void pass(int seconds) {
    var _ = passUntil(seconds, () -> false);
  }

  /** Returns whether the condition has come to hold within this time. */
  boolean passUntil(int seconds, BooleanSupplier condition) {
    for (long end = now + seconds * 1000L; now < end && !condition.getAsBoolean(); ) {
      now += TIMING.tick();
      hosts.values().forEach(ModelHost::stepMember);
      hosts.values().forEach(ModelHost::stepAutopilot);
      while (!events.isEmpty() && events.element().at() <= now) {
        events.remove().action().run();
      }
      check.run();
    }
    return condition.getAsBoolean();
  }

  void after(long delay, Runnable action) {
    events.add(new Event(now + delay, numbers++, action));
  }

  void trace(String line) {
    trace.add(now + " ms  " + line);
  }

  String trace() {
    return String.join("\n", trace);
  }

  private Link link(String from, String to) {
    return from.equals(to) ? Link.WORKS : links.apply(from, to);
  }

  void call(ModelHost from, String to, Report question) {
    onCall.accept(to, question);
    final Call call = new Call(from, from.autopilot(), to, question);
    after(latency, call::arrive);
  }

  private final class Call {
    private final ModelHost from;
    private final Autopilot caller;
    private final String to;
    private final Report question;

    Call(ModelHost from, Autopilot caller, String to, Report question) {
      this.from = from;
      this.caller = caller;
      this.to = to;
      this.question = question;
    }

    void arrive() {
      final Link link = link(from.url, to);
      final Autopilot called = called();
      if (link == Link.TIMES_OUT) {
        end(TIMING.answer(), null);
      } else if (link == Link.REFUSES || called == null) {
        caller.portRefused(to, now);
        end(0, null);
      } else if (link == Link.OTHER_SECRET) {
        caller.refused(to, now);
        end(0, null);
      } else {
        final Report answer = called.called(question, now);
        if (answer.isNoNewsTo(question)) {
          after(TIMING.tick(), () -> awaitNews(called));
        } else {
          end(latency, answer);
        }
      }
    }

    private @Nullable Autopilot called() {
      final ModelHost host = hosts.get(to);
      return host == null ? null : host.process();
    }

    private void awaitNews(Autopilot called) {
      if (!called.equals(called()) || link(from.url, to) != Link.WORKS) {
        end(0, null);
      } else if (called.news() != question.news()) {
        end(latency, called.answer(question, now));
      } else {
        if (question.needsPulses()) {
          caller.pulsed(to, now);
        }
        after(TIMING.tick(), () -> awaitNews(called));
      }
    }

    private void end(long delay, @Nullable Report answer) {
      after(
          delay,
          () -> {
            if (caller.equals(from.process())) {
              caller.answered(to, question, answer, now);
            }
          });
    }
  }
}
