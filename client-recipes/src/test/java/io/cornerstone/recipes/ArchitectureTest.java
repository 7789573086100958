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
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.cornerstone.client.fake.AndroidGuava;
import io.cornerstone.recipes.config.LiveConfig;
import io.cornerstone.recipes.config.internal.ConfigAccess;
import io.cornerstone.recipes.lock.internal.LockAccess;
import io.cornerstone.recipes.pubsub.internal.TopicAccess;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.QueueCounts;
import io.cornerstone.recipes.queue.QueueOptions;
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

  /** The root package itself, whose types use the others unless {@link #HOMES} lists them. */
  private static final String FACADE = "facade";

  /** The exceptions, enums and plain values of the root package. */
  private static final String VALUES = "values";

  /** The layers of ARCHITECTURE.md, from the bottom up, as patterns of packages. */
  private static final List<String> LAYERS =
      List.of(
          VALUES
              + "|internal\\.(plumbing|watch|layout.*|context|meters|commit)|(job|timer)\\.internal\\.layout",
          "session.*|internal\\.shared",
          "internal\\.(ephemeral|hold|contention|work)|lock\\.internal\\.thread|sync\\.internal\\.barrier",
          "lock|election|queue.*|discovery|group|config.*|pubsub.*|sync|grpc|observe\\..*",
          FACADE
              + "|internal\\.(coordinator|follow|quota|operator)"
              + "|(lock|election|sync|job|timer|partition|limiter)\\.internal");

  /** Public types cannot move. These count as part of another package, with their nested types. */
  private static final Map<String, List<Class<?>>> HOMES =
      Map.of(
          VALUES,
          List.of(
              AfterCommitException.class,
              ContenderStatus.class,
              HoldLostException.class,
              HoldTimeoutException.class,
              JobRecord.class,
              JobStatus.class,
              LossCause.class,
              ReleaseOutcome.class,
              ReleaseRequest.class,
              TimerCounts.class),
          "internal.hold",
          List.of(Hold.class),
          "internal.work",
          List.of(WorkInterceptor.class),
          "discovery",
          List.of(EphemeralKey.class),
          "queue.internal",
          List.of(Delivery.class, QueueCounts.class, QueueOptions.class),
          "internal.coordinator",
          List.of(CoordinatedHold.class, CoordinatedQueue.Handler.class, CoordinatorOptions.class),
          "job.internal",
          List.of(JobOptions.class, JobRun.class),
          "partition.internal",
          List.of(PartitionHold.Conversion.class),
          "internal.layout.schedule",
          List.of(Schedule.class));

  @Test
  void noClassUsesAHigherLayer() {
    assertThat(
            CLASSES.stream()
                .filter(ArchitectureTest::isOurs)
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(use -> isOurs(use.getTargetClass()))
                .filter(use -> layerOf(use.getTargetClass()) > layerOf(use.getOriginClass()))
                .map(Dependency::getDescription))
        .isEmpty();
  }

  @Test
  void packagesHaveNoCycles() {
    slices()
        .assignedFrom(new ByHome())
        .should()
        .beFreeOfCycles()
        // An accessor names the public types of the package that implements it.
        .ignoreDependency(ConfigAccess.class, LiveConfig.class)
        .ignoreDependency(equivalentTo(TopicAccess.class), resideInAPackage(ROOT + "pubsub"))
        .ignoreDependency(equivalentTo(QueueAccess.class), resideInAPackage(ROOT + "queue"))
        .ignoreDependency(equivalentTo(SessionAccess.class), resideInAPackage(ROOT + "session"))
        .ignoreDependency(LockAccess.class, CoordinatedAccess.class)
        .check(CLASSES);
  }

  private static final class ByHome implements SliceAssignment {
    @Override
    public SliceIdentifier getIdentifierOf(JavaClass type) {
      return isOurs(type) ? SliceIdentifier.of(homeOf(type)) : SliceIdentifier.ignore();
    }

    @Override
    public String getDescription() {
      return "the packages of the recipes";
    }
  }

  private static boolean isOurs(JavaClass type) {
    return type.getBaseComponentType().getName().startsWith(ROOT);
  }

  /** The package that a type counts as part of, without {@link #ROOT}. */
  private static String homeOf(JavaClass type) {
    String name = type.getBaseComponentType().getName();
    int end = name.lastIndexOf('.');
    return HOMES.entrySet().stream()
        .filter(home ->
            home.getValue().stream().anyMatch(own -> (name + "$").startsWith(own.getName() + "$")))
        .map(Map.Entry::getKey)
        .findAny()
        .orElse(end < ROOT.length() ? FACADE : name.substring(ROOT.length(), end));
  }

  private static int layerOf(JavaClass type) {
    String home = homeOf(type);
    return IntStream.range(0, LAYERS.size())
        .filter(index -> home.matches(LAYERS.get(index)))
        .findFirst()
        .orElseThrow(() -> new AssertionError("the package " + home + " has no layer"));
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
