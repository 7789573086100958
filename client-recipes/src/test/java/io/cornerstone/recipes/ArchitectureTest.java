package io.cornerstone.recipes;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.cornerstone.client.fake.AndroidGuava;
import io.cornerstone.recipes.config.LiveConfig;
import io.cornerstone.recipes.config.internal.ConfigAccess;
import io.cornerstone.recipes.internal.contention.KeptKey;
import io.cornerstone.recipes.internal.layout.FailureFormat;
import io.cornerstone.recipes.queue.ItemFailure;
import io.cornerstone.recipes.queue.internal.QueueAccess;
import io.cornerstone.recipes.session.EphemeralKey;
import io.cornerstone.recipes.session.internal.SessionAccess;
import java.lang.ref.ReferenceQueue;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ArchitectureTest {
  private static final String ROOT = "io.cornerstone.recipes.";
  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages("io.cornerstone.recipes");

  /**
   * The floors of ARCHITECTURE.md, from the ground up. The root package is not among them: it has
   * the coordinator, but also types such as {@code Hold}, which all floors use.
   */
  private static final List<String> FLOORS =
      List.of(
          "internal\\.(plumbing|watch|layout|context|meters|commit)",
          "session.*|internal\\.shared",
          "internal\\.(contention|barrier|thread|work)",
          "lock|election|queue.*|discovery|group|config.*|pubsub|sync|grpc|observe\\..*",
          "coordinator\\.internal.*");

  /** Public classes cannot move: the first is a recipe, and the second only a stored value. */
  private static final Map<String, Integer> FLOORS_OF_STRAYS =
      Map.of(EphemeralKey.class.getName(), 3, ItemFailure.class.getName(), 0);

  @Test
  void noClassUsesAHigherFloor() {
    assertThat(
            CLASSES.stream()
                .filter(ArchitectureTest::hasFloor)
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(use -> hasFloor(use.getTargetClass()))
                .filter(use -> floorOf(use.getTargetClass()) > floorOf(use.getOriginClass()))
                .map(Dependency::getDescription))
        .isEmpty();
  }

  @Test
  void packagesHaveNoCycles() {
    slices()
        .matching("io.cornerstone.recipes.(**)")
        .should()
        .beFreeOfCycles()
        .ignoreDependency(EphemeralKey.class, KeptKey.class)
        .ignoreDependency(FailureFormat.class, ItemFailure.class)
        // An accessor names the public types of the package that implements it.
        .ignoreDependency(ConfigAccess.class, LiveConfig.class)
        .ignoreDependency(equivalentTo(QueueAccess.class), resideInAPackage(ROOT + "queue"))
        .ignoreDependency(equivalentTo(SessionAccess.class), resideInAPackage(ROOT + "session"))
        .check(CLASSES);
  }

  private static boolean hasFloor(JavaClass type) {
    return type.getPackageName().startsWith(ROOT);
  }

  private static int floorOf(JavaClass type) {
    String name = type.getPackageName().substring(ROOT.length());
    int floor =
        IntStream.range(0, FLOORS.size())
            .filter(index -> name.matches(FLOORS.get(index)))
            .findFirst()
            .orElseThrow(() -> new AssertionError("the package " + name + " has no floor"));
    return FLOORS_OF_STRAYS.getOrDefault(type.getName(), floor);
  }

  /** Applications need not have these libraries. */
  @Test
  void onlyTheAdaptersUseTracers() {
    for (String library : List.of("micrometer", "opentelemetry")) {
      String adapter = "io.cornerstone.recipes.observe." + library;
      noClasses()
          .that()
          .resideOutsideOfPackage(adapter)
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("io." + library + "..", adapter)
          .check(CLASSES);
    }
  }

  /** A simulation replaces the environment, and nothing else. */
  @Test
  void timeAndThreadsComeFromTheEnvironment() {
    noClasses()
        .should()
        .callMethod(System.class, "nanoTime")
        .orShould()
        .callMethod(System.class, "currentTimeMillis")
        .orShould()
        .callMethod(Thread.class, "start")
        .orShould()
        .callMethod(
            CompletableFuture.class, "completeOnTimeout", Object.class, long.class, TimeUnit.class)
        .orShould()
        .dependOnClassesThat()
        .belongToAnyOf(
            Executors.class, ThreadPoolExecutor.class, ReferenceQueue.class, StackWalker.class)
        .check(CLASSES);
  }

  @Test
  void recipesUseThePublicClientAlone() {
    noClasses()
        .that()
        .resideOutsideOfPackage("io.cornerstone.recipes.grpc")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "io.cornerstone.client.internal..",
            "io.cornerstone.server..",
            "io.cornerstone.testkit..",
            "io.grpc..",
            "com.google.gson..",
            "com.google.protobuf..")
        .check(CLASSES);
  }

  @Test
  void runsWithTheGuavaThatGrpcBrings() {
    AndroidGuava.SUFFICES.check(CLASSES);
  }
}
