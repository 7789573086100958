package io.cornerstone.client;

import io.cornerstone.mutation.Mutation;
import io.cornerstone.mutation.Mutation.Edit;
import io.cornerstone.mutation.PlantedBugs;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Inserts one bug at a time into the classes that decide what runs on a thread: waits, timers and
 * nested transactions. Runs with {@code -Dmutations}.
 */
class ThreadsMutationTest extends PlantedBugs {
  private static final String TESTS = "io.cornerstone.internal.environment.";

  @Override
  protected Path sources() {
    return Path.of("src/main/java/io/cornerstone");
  }

  /** One test reads the warning of a full pool. */
  @Override
  protected List<String> jvmOptions() {
    return List.of("-Dorg.slf4j.simpleLogger.defaultLogLevel=warn");
  }

  @Override
  protected List<Mutation> mutations() {
    return Stream.of(waits(), timers(), bodies()).flatMap(List::stream).toList();
  }

  private static List<Mutation> waits() {
    return List.of(
        ofWaiting(
            "a worker waits as the JDK does",
            "WaitingTest",
            "Thread.currentThread() instanceof ForkJoinWorkerThread && !future.isDone()",
            "false"),
        ofWaiting(
            "a join swallows the interrupt",
            "WaitingTest",
            "park(future, FOREVER);\n      } catch (InterruptedException e) {\n"
                + "        isInterrupted = true;",
            "park(future, FOREVER);\n      } catch (InterruptedException e) {"),
        ofWaiting("a timeout leaves its dependent", "WaitingTest", "left.complete(true);", ""),
        ofWaiting(
            "a full pool fails the wait",
            "FullPoolTest",
            "RejectedExecutionException | OutOfMemoryError",
            "OutOfMemoryError"),
        ofWaiting("a full pool ends the wait", "FullPoolTest", "!latch.hasBlocked", "false"),
        ofWaiting("a full pool is not reported", "FullPoolTest", "warnOfRefusal();", ""));
  }

  private static List<Mutation> timers() {
    return List.of(
        ofTimerThread("stages of a timeout run on it", "/* isRelayed= */ true", "false"),
        ofTimerThread("an executor of the user runs on it", "owner.relay(task);", "task.run();"),
        ofTimerThread(
            "it ends although a timer is pending",
            "owner.isRunningTask || !PENDING.isEmpty()",
            "owner.isRunningTask"),
        ofTimerThread(
            "it ends at the time of a cancelled timer",
            "else if (endAtNanos - now <= 0)",
            "else if (wakeAtNanos - now <= 0)"),
        ofTimerThread(
            "it ends when its last timer has fired",
            "endAtNanos = now + IDLE_NANOS;",
            "endAtNanos = now;"),
        ofTimerThread(
            "cancelling a timer does not renew the idle time",
            "owner.endAtNanos = System.nanoTime() + IDLE_NANOS;",
            ""),
        ofTimerThread(
            "it ignores the request to end", "owner.isRunningTask || !PENDING.isEmpty()", "true"),
        ofTimerThread("it never ends", "else if (endAtNanos - now <= 0)", "else if (false)"),
        ofTimerThread(
            "it inherits from the first caller",
            "CleanThreads.createShared(\"cornerstone-timer\", this)",
            "new Thread(this)"));
  }

  private static List<Mutation> bodies() {
    return List.of(
        ofOpenBody(
            "a frame of the user's task is a dispatcher",
            "type.getModule().equals(ForkJoinTask.class.getModule())",
            "true"),
        ofOpenBody("a task of a pool joins", "return isTaskOfJdk(type)", "return false"),
        ofOpenBody("a callback joins", "List.of(Environment.class, ", "List.of("),
        ofOpenBody(
            "frames below the body count",
            ".takeWhile(type -> !entry.caller.isAssignableFrom(type))",
            ""),
        ofOpenBody(
            "an inner call forgets the outer body", "INNERMOST.set(before)", "INNERMOST.remove()"),
        ofOpenBody(
            "the writes of a joined call are dropped",
            "attempts.values().forEach(attempt -> attempt.writes().merge());",
            ""));
  }

  private static Mutation ofWaiting(String name, String test, String original, String replacement) {
    return new Mutation(
        "Waiting: " + name,
        List.of(TESTS + test),
        List.of(new Edit("internal/environment/Waiting.java", original, replacement)));
  }

  private static Mutation ofTimerThread(String name, String original, String replacement) {
    return new Mutation(
        "TimerThread: " + name,
        List.of(TESTS + "TimerThreadTest"),
        List.of(new Edit("internal/environment/TimerThread.java", original, replacement)));
  }

  private static Mutation ofOpenBody(String name, String original, String replacement) {
    return new Mutation(
        "OpenBody: " + name,
        List.of("io.cornerstone.client.stm.OpenBodyTest"),
        List.of(new Edit("client/stm/OpenBody.java", original, replacement)));
  }
}
