package io.cornerstone.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.cornerstone.internal.environment.ParkingFuture;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.SubmissionPublisher;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The libraries share their JVM with other code. They wait for futures only in {@code Waiting}, and
 * rely neither on the JDK's thread for delays nor on the common pool. This module is the only one
 * that sees all libraries.
 */
class ThreadRulesTest {
  private static final JavaClasses LIBRARIES =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .importPackages(
              Stream.of("client", "internal", "recipes", "server", "testkit", "spring", "kotlin")
                  .map(name -> "io.cornerstone." + name)
                  .toList());

  private static final String ENVIRONMENT = "io.cornerstone.internal.environment.";

  /** Starts the JDK's thread for the user's own delays, so that it keeps no class loader. */
  private static final String DELAY_THREAD = "io.cornerstone.client.internal.env.DelayThread";

  private static final Set<String> FACTORIES =
      Set.of(
          "<init>",
          "completedFuture",
          "completedStage",
          "failedFuture",
          "failedStage",
          "allOf",
          "anyOf",
          "supplyAsync",
          "runAsync");

  @Test
  void onlyWaitingWaitsForFutures() {
    assertThat(
            violations(
                LIBRARIES,
                ThreadRulesTest::isWait,
                ENVIRONMENT + "Waiting",
                DELAY_THREAD,
                // Kotlin cannot see that package. It only reads futures that are done.
                "io.cornerstone.kotlin.TransactionsKt",
                "io.cornerstone.kotlin.internal.UnderLockKt"))
        .as("use Waiting.join or Waiting.get")
        .isEmpty();
  }

  @Test
  void futuresThatCanReachTheUserAreParkingFutures() {
    assertThat(
            violations(
                LIBRARIES,
                ThreadRulesTest::createsPlainFuture,
                ENVIRONMENT + "Waiting",
                ENVIRONMENT + "ParkingFuture",
                ENVIRONMENT + "MinimalStage",
                DELAY_THREAD,
                // These public packages use no internal one, and the client returns neither future.
                "io.cornerstone.client.lease.KeepAlive",
                "io.cornerstone.client.watch.WatchSubscription",
                "io.cornerstone.testkit.simulation.internal.env.SimNetwork", // Part of the server.
                "io.cornerstone.kotlin.", // It returns no futures.
                "io.cornerstone.server.")) // It converts its two: ready() and stopped().
        .as("use the constructor or the static method of ParkingFuture")
        .isEmpty();
  }

  @Test
  void nothingUsesTheDelaysOfTheJdk() {
    assertThat(
            violations(
                LIBRARIES, ThreadRulesTest::isJdkDelay, DELAY_THREAD, ENVIRONMENT + "TimerThread"))
        .as("use Environment.after, or TimerThread")
        .isEmpty();
  }

  @Test
  void nothingUsesTheCommonPool() {
    assertThat(
            violations(
                LIBRARIES, ThreadRulesTest::usesCommonPool, ENVIRONMENT + "Waiting", DELAY_THREAD))
        .as("name an executor")
        .isEmpty();
  }

  @Test
  void rulesFindEachPlantedViolation() {
    JavaClasses planted = new ClassFileImporter().importClasses(Planted.class);
    assertThat(violations(planted, ThreadRulesTest::isWait)).hasSize(3);
    assertThat(violations(planted, ThreadRulesTest::createsPlainFuture)).hasSize(3);
    assertThat(violations(planted, ThreadRulesTest::isJdkDelay)).hasSize(2);
    assertThat(violations(planted, ThreadRulesTest::usesCommonPool)).hasSize(3);
  }

  @Test
  void allLibrariesAreChecked() {
    assertThat(LIBRARIES.stream().map(JavaClass::getSimpleName))
        .contains("Client", "Coordinator", "EmbeddedServer", "TestCluster")
        .contains("AwaitedFutures", "UnderLockKt");
  }

  private static boolean isWait(JavaCodeUnitAccess<?> call) {
    JavaClass owner = call.getTargetOwner();
    return Set.of("join", "get").contains(call.getName())
        && owner.isAssignableTo(Future.class)
        && !owner.isAssignableTo(FutureTask.class) // Its wait runs no tasks.
        && !isInFutureClass(call);
  }

  private static boolean createsPlainFuture(JavaCodeUnitAccess<?> call) {
    if (!FACTORIES.contains(call.getName())
        || !call.getTargetOwner().isAssignableTo(CompletableFuture.class)) {
      return false;
    }
    return !call.getTargetOwner().isAssignableTo(ParkingFuture.class)
        || call.getName().endsWith("Stage");
  }

  private static boolean isJdkDelay(JavaCodeUnitAccess<?> call) {
    return Set.of("orTimeout", "completeOnTimeout", "delayedExecutor").contains(call.getName())
        && call.getTargetOwner().isAssignableTo(CompletableFuture.class)
        && !isInFutureClass(call);
  }

  private static boolean usesCommonPool(JavaCodeUnitAccess<?> call) {
    JavaClass owner = call.getTargetOwner();
    String name = call.getName();
    if (owner.isAssignableTo(ForkJoinPool.class) || owner.isAssignableTo(ForkJoinTask.class)) {
      return true;
    }
    if (name.startsWith("parallel")) {
      return !owner.getPackageName().startsWith("reactor.");
    }
    boolean needsExecutor =
        (owner.isAssignableTo(CompletionStage.class) && name.endsWith("Async"))
            || (owner.isEquivalentTo(SubmissionPublisher.class) && name.equals("<init>"));
    return needsExecutor
        && call.getTarget().getRawParameterTypes().stream()
            .noneMatch(type -> type.isAssignableTo(Executor.class))
        && !isInFutureClass(call);
  }

  /** A future of ours implements the calls of the user with those of its superclass. */
  private static boolean isInFutureClass(JavaCodeUnitAccess<?> call) {
    return call.getOriginOwner().isAssignableTo(ParkingFuture.class)
        && call.getOrigin().getName().equals(call.getName());
  }

  /** Lists calls and method references, apart from those of the exempt classes and packages. */
  private static List<String> violations(
      JavaClasses classes, Predicate<JavaCodeUnitAccess<?>> isForbidden, String... exempt) {
    return classes.stream()
        .filter(type -> Stream.of(exempt).noneMatch(type.getName()::startsWith))
        .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
        .filter(isForbidden)
        .map(call -> call.getName() + " " + call.getSourceCodeLocation())
        .sorted()
        .toList();
  }

  /** Is never run. */
  static final class Planted {
    private Planted() {}

    static List<Object> violations(CompletableFuture<String> future, Future<String> other)
        throws Exception {
      return List.of(
          future.join(),
          other.get(1, TimeUnit.SECONDS),
          Stream.of(future).map(CompletableFuture::join),
          new CompletableFuture<String>(),
          CompletableFuture.allOf(future),
          ParkingFuture.completedStage(""),
          future.orTimeout(1, TimeUnit.SECONDS),
          CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS),
          future.thenRunAsync(() -> {}),
          ForkJoinPool.commonPool(),
          List.of().parallelStream());
    }
  }
}
