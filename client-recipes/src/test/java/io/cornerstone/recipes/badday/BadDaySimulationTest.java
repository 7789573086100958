package io.cornerstone.recipes.badday;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.EtcdException;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.badday.Row.Kind;
import io.cornerstone.testkit.simulation.Simulation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A table of each recipe and each event. In each cell the recipe does what its page says, and it
 * works afterwards without a restart. {@link EntriesSimulationTest} has the rows of the recipes
 * that only keep a key.
 */
class BadDaySimulationTest {
  static Stream<Row> rows() {
    return Stream.of(Row.holds(), Row.calls(), Row.workers(), Row.listeners())
        .flatMap(List::stream);
  }

  private interface Event {
    void happen(Day day) throws Exception;
  }

  private static final class Day {
    final Row row;
    final Site site;
    final Instance peer;
    Instance app;
    AutoCloseable started;

    Day(Row row, Site site) throws Exception {
      this.row = row;
      this.site = site;
      this.peer = new Instance(site, "peer", "root", 0);
      this.app = new Instance(site, "old", "app", 0);
      this.started = row.start().run(app);
    }

    CompletableFuture<?> send(String text) {
      return row.input().send(app, peer, text);
    }

    /** Returns when the user's code has got the input. Work then blocks until {@link #finish}. */
    CompletableFuture<?> begin(String text) {
      app.current = text;
      app.gate = new CompletableFuture<>();
      CompletableFuture<?> call = send(text);
      site.world.await("the start of " + text, () -> app.begun.contains(text));
      return call;
    }

    void finish() {
      app.gate.complete(null);
    }

    Optional<Throwable> failureOf(CompletableFuture<?> call) {
      return site.world.await(call.handle((done, failure) -> Optional.ofNullable(failure)));
    }

    void expectDone(String text) {
      for (int second = 0; second < 40 && !app.done.contains(text); second++) {
        site.pass(1);
      }
      assertThat(app.done).contains(text);
    }

    void expectItWorks(String text) {
      site.world.await(send(text));
      expectDone(text);
    }
  }

  private static void cell(Row row, boolean hasAccessControl, Event event) {
    Simulation.run(
        1,
        world -> {
          Day day = new Day(row, new Site(world, hasAccessControl));
          day.expectItWorks("before");
          event.happen(day);
          day.site.pass(5);
          if (row.kind().runsInCaller()) {
            assertThat(day.site.leasedKeys()).as("keys that are left").isZero();
          } else if (row.kind() == Kind.HANDLER) {
            assertThat(day.site.values())
                .as("inputs that were handled, and are still stored")
                .noneMatch(value -> day.app.done.stream().anyMatch(value::endsWith));
          }
          day.expectItWorks("after");
          assertThat(day.site.sent.refusable(permittedPrefix(row)))
              .as("gets beside a write that a member could refuse")
              .isEmpty();
        });
  }

  /** No role of the manual is narrower than this for a recipe. */
  private static String permittedPrefix(Row row) {
    return switch (row.title()) {
      case "schedule" -> "cornerstone/jobs/";
      case "timers" -> Row.NAME + "!timers";
      default -> Row.NAME;
    };
  }

  @ParameterizedTest
  @MethodSource("rows")
  void theUsersCodeThrows(Row row) {
    cell(
        row,
        false,
        day -> {
          day.app.poison = "bad";
          Optional<Throwable> failure = day.failureOf(day.send("bad"));
          day.site.world.await("the exception", () -> day.app.begun.contains("bad"));
          if (row.kind().runsInCaller()) {
            assertThat(failure.orElseThrow()).hasMessage(Instance.FAILURE);
            day.expectItWorks("bad");
          } else if (row.kind() != Kind.LISTENER) {
            day.expectDone("bad");
          }
        });
  }

  /** The new version has another number of permits or shards, and another rate. */
  @ParameterizedTest
  @MethodSource("rows")
  void aRollingDeployment(Row row) {
    cell(
        row,
        false,
        day -> {
          Instance old = day.app;
          CompletableFuture<?> running = day.begin("old");
          day.app = new Instance(day.site, "new", "app", 1);
          day.started = row.start().run(day.app);
          boolean sharesName = row.kind() != Kind.ROUND; // A round waits for the previous one.
          CompletableFuture<?> next = sharesName ? day.send("new") : running;
          day.site.pass(5);
          int mayOverlap = isShared(row) ? 2 : 1;
          assertThat(day.site.workingMax).isEqualTo(row.kind() == Kind.LISTENER ? 0 : mayOverlap);

          old.gate.complete(null);
          day.site.world.await(running);
          old.coordinator.close();
          assertThat(day.failureOf(sharesName ? next : day.send("new"))).isEmpty();
          day.expectDone("new");
          assertThat(old.done).contains("old");
          assertThat(day.site.workingMax).isLessThanOrEqualTo(mayOverlap);
        });
  }

  private static boolean isShared(Row row) {
    return row.kind() == Kind.CALL
        || row.kind() == Kind.HANDLER
        || Set.of("semaphore", "readWriteLock, read", "once").contains(row.title());
  }

  @ParameterizedTest
  @MethodSource("rows")
  void anOutageLongerThanTheTtl(Row row) {
    cell(
        row,
        false,
        day -> {
          CompletableFuture<?> call = day.begin("cut");
          day.site.pass(1);
          day.site.outage(20);
          day.finish();
          Optional<Throwable> failure = day.failureOf(call);
          if (row.kind() == Kind.HOLD || row.kind() == Kind.ROUND) {
            assertThat(failure).containsInstanceOf(HoldLostException.class);
          } else {
            assertThat(failure).isEmpty();
            day.expectDone("cut");
          }
          boolean isInterrupted = Set.of(Kind.HOLD, Kind.TASK, Kind.HANDLER).contains(row.kind());
          assertThat(day.app.interrupts).isEqualTo(isInterrupted ? 1 : 0);
        });
  }

  /** The work ends during the refusal, so the cluster also refuses to delete its key. */
  @ParameterizedTest
  @MethodSource("rows")
  void aShortRefusal(Row row) {
    cell(
        row,
        true,
        day -> {
          CompletableFuture<?> call = day.begin("first");
          day.site.pass(1);
          day.site.revoke();
          day.finish();
          day.site.pass(1);
          if (!row.kind().runsInCaller()) {
            day.site.world.await(day.send("meanwhile"));
          }
          day.site.pass(3);
          day.site.grant();
          day.failureOf(call)
              .ifPresent(failure ->
                  assertThat(failure)
                      .isInstanceOfAny(EtcdException.class, HoldLostException.class));
          if (!row.kind().runsInCaller()) {
            day.expectDone("meanwhile");
          }
        });
  }

  /** The old instance and its session live on, so no expiry cleans up after it. */
  @ParameterizedTest
  @MethodSource("io.cornerstone.recipes.badday.Row#workers")
  void anotherInstanceTakesOverFromOneThatStopsDuringARefusal(Row row) {
    cell(
        row,
        true,
        day -> {
          Instance old = day.app;
          var session = old.coordinator.sessions().current().orElseThrow();
          day.site.world.await(day.begin("first"));
          day.site.revoke();
          day.finish();
          CompletableFuture<?> stopped = old.onThread(day.started::close);
          day.site.pass(2);
          day.site.grant();
          day.site.world.await(stopped);
          day.app = new Instance(day.site, "new", "app", 0);
          day.started = row.start().run(day.app);
          day.expectDone(row.kind() == Kind.HANDLER ? "first" : day.app.current);
          assertThat(session.isAlive()).isTrue();
        });
  }

  @Test
  void aRefusedWaiterLeavesTheQueueAfterwards() {
    cell(
        Row.holds().get(0),
        true,
        day -> {
          var held = day.peer.coordinator.lock(Row.NAME).acquire(Row.WAIT);
          CompletableFuture<?> waiter = day.send("waiter");
          day.site.pass(1);
          day.site.revoke();
          assertThat(day.failureOf(waiter)).containsInstanceOf(EtcdException.class);
          day.site.pass(1);
          day.site.grant();
          held.close();
        });
  }

  @ParameterizedTest
  @MethodSource("rows")
  void aCompaction(Row row) {
    cell(
        row,
        false,
        day -> {
          CompletableFuture<?> call = day.begin("first");
          day.site.pass(1);
          day.site.disconnect(day.app);
          if (!row.kind().runsInCaller()) {
            day.site.world.await(day.send("older"));
            day.site.world.await(day.send("newest"));
          }
          day.site.compactAndReconnect();
          day.site.pass(3);
          day.finish();
          assertThat(day.failureOf(call)).isEmpty();
          day.expectDone(row.kind().runsInCaller() ? "first" : "newest");
          if (row.kind() == Kind.HANDLER) {
            day.expectDone("older");
          }
        });
  }

  /** Each input looks its recipe up again. Here the application also starts it again. */
  @ParameterizedTest
  @MethodSource("rows")
  void aSecondUseOfTheName(Row row) {
    cell(
        row,
        false,
        day -> {
          if (Set.of("schedule", "partitions", "partitions, listener").contains(row.title())) {
            assertThatThrownBy(() -> row.start().run(day.app))
                .isInstanceOf(IllegalStateException.class);
          } else {
            AutoCloseable second = row.start().run(day.app);
            day.expectItWorks("both");
            second.close();
          }
          day.expectItWorks("the first alone");
          day.started.close();
          day.started = row.start().run(day.app);
        });
  }
}
