package io.cornerstone.server;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.properties.HasModifiers;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.cornerstone.client.fake.AndroidGuava;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.Test;

/** Checks which packages of the server use which, and what only {@code env} may use. */
class ArchitectureTest {
  private static final String SERVER = "io.cornerstone.server";
  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .withImportOption(location -> !location.contains("-tests.jar"))
          .importPackages("io.cornerstone");

  /**
   * A package and those that it may use.
   *
   * @param uses package names; {@code refusal} and {@code env} may be used by all
   */
  private record Layer(String name, List<String> uses) {
    static Layer of(String name, String... uses) {
      return new Layer(name, List.of(uses));
    }

    String packages() {
      return SERVER + "." + name + "..";
    }
  }

  /** The map in ARCHITECTURE.md, from top to bottom, without the root package. */
  private static final List<Layer> MAP =
      List.of(
          Layer.of(
              "boot",
              "instance",
              "autopilot",
              "version",
              "http",
              "rpc",
              "metrics",
              "member",
              "membership",
              "datadir",
              "backup",
              "peer",
              "tls",
              "x509",
              "wal",
              "token",
              "mvcc",
              "raft"),
          Layer.of(
              "instance",
              "autopilot",
              "member",
              "datadir",
              "backup",
              "peer",
              "snapshot",
              "wal",
              "apply",
              "auth",
              "mvcc",
              "raft"),
          Layer.of(
              "http", "metrics", "rpc", "member", "peer", "tls", "apply", "auth", "mvcc", "raft"),
          Layer.of("metrics", "rpc", "member", "watch", "auth", "raft"),
          Layer.of(
              "rpc",
              "version",
              "member",
              "membership",
              "watch",
              "backup",
              "token",
              "x509",
              "apply",
              "auth",
              "lease",
              "mvcc",
              "raft"),
          Layer.of(
              "member",
              "version",
              "upkeep",
              "membership",
              "consensus",
              "replica",
              "datadir",
              "request",
              "watch",
              "peer",
              "snapshot",
              "wal",
              "token",
              "apply",
              "auth",
              "lease",
              "mvcc",
              "raft"),
          Layer.of("upkeep", "peer", "apply", "auth", "mvcc"),
          Layer.of("membership", "datadir", "request", "peer", "apply", "auth", "raft"),
          Layer.of(
              "consensus",
              "version",
              "replica",
              "datadir",
              "request",
              "peer",
              "snapshot",
              "store",
              "wal",
              "apply",
              "auth",
              "mvcc",
              "raft"),
          Layer.of(
              "replica",
              "datadir",
              "request",
              "watch",
              "snapshot",
              "token",
              "apply",
              "auth",
              "lease",
              "mvcc",
              "raft"),
          Layer.of(
              "datadir", "version", "snapshot", "store", "wal", "apply", "auth", "mvcc", "raft"),
          Layer.of("request", "apply", "mvcc"),
          Layer.of("watch", "mvcc"),
          Layer.of("backup", "version", "apply", "bolt", "mvcc", "raft"),
          Layer.of("peer", "version", "snapshot", "auth", "raft"),
          Layer.of("tls", "x509"),
          Layer.of("snapshot", "raft"),
          Layer.of("store", "mvcc", "raft"),
          Layer.of("wal", "raft"),
          Layer.of("token", "x509", "auth"),
          Layer.of("x509"),
          Layer.of("version", "apply", "auth"),
          Layer.of("apply", "auth", "lease", "mvcc", "raft"),
          Layer.of("auth", "mvcc"),
          Layer.of("autopilot"),
          Layer.of("lease"),
          Layer.of("mvcc", "raft"),
          Layer.of("raft"),
          Layer.of("bolt"),
          Layer.of("refusal"),
          Layer.of("env"));

  @Test
  void packagesUseOnlyWhatTheMapAllows() {
    for (Layer layer : MAP) {
      final List<String> allowed =
          new ArrayList<>(List.of(layer.packages(), SERVER + ".refusal", SERVER + ".env.."));
      layer.uses().forEach(used -> allowed.add(SERVER + "." + used + ".."));
      if (layer.name().equals("boot")) {
        allowed.add(SERVER); // The configuration.
      }
      classes()
          .that()
          .resideInAPackage(layer.packages())
          .should()
          .onlyDependOnClassesThat(
              resideOutsideOfPackage(SERVER + "..")
                  .or(resideInAnyPackage(allowed.toArray(String[]::new))))
          .check(CLASSES);
    }
  }

  @Test
  void theMapListsEveryPackageAboveThoseThatItUses() {
    final List<String> names = MAP.stream().map(Layer::name).toList();
    for (Layer layer : MAP) {
      assertThat(names.subList(names.indexOf(layer.name()) + 1, names.size()))
          .as("below " + layer.name())
          .containsAll(layer.uses());
    }
    classes()
        .that(resideInAPackage(SERVER + "..").and(not(resideInAPackage(SERVER))))
        .should()
        .resideInAnyPackage(MAP.stream().map(Layer::packages).toArray(String[]::new))
        .check(CLASSES);
  }

  @Test
  void purePackagesSeeMessagesAndCollectionsOnly() {
    pure("raft", "raft");
    pure("autopilot", "autopilot");
    pure("lease", "lease");
    pure("mvcc", "mvcc", "raft");
    pure("auth", "auth", "mvcc");
    pure("apply", "apply", "auth", "mvcc", "lease", "raft");
  }

  private static void pure(String name, String... seen) {
    String[] allowed = new String[seen.length + 7];
    for (int i = 0; i < seen.length; i++) {
      allowed[i] = SERVER + "." + seen[i] + "..";
    }
    allowed[seen.length] = "java.lang..";
    allowed[seen.length + 1] = "java.util..";
    allowed[seen.length + 2] = "com.google.protobuf..";
    allowed[seen.length + 3] = "io.cornerstone.protocol..";
    allowed[seen.length + 4] = "org.jspecify..";
    allowed[seen.length + 5] = "com.google.errorprone.annotations..";
    allowed[seen.length + 6] = SERVER + ".refusal";
    classes()
        .that()
        .resideInAPackage(SERVER + "." + name + "..")
        .should()
        .onlyDependOnClassesThat(
            resideInAnyPackage(allowed)
                .or(named("java.io.Serializable", "java.io.IOException", "java.io.OutputStream"))
                .or(named("java.nio.ByteBuffer"))
                .or(named("java.io.UncheckedIOException", SERVER + ".env.Invariant")))
        .because("a pure package knows no thread, clock, socket or file")
        .check(CLASSES);
  }

  private static DescribedPredicate<JavaClass> named(String... names) {
    return DescribedPredicate.describe(
        "are one of " + String.join(", ", names),
        type -> Arrays.asList(names).contains(type.getName()));
  }

  @Test
  void onlyServicesAndPeersUseGrpc() {
    noClasses()
        .that()
        .resideInAPackage(SERVER + "..")
        .and()
        .resideOutsideOfPackages(
            SERVER + ".boot..",
            SERVER + ".http..",
            SERVER + ".metrics..",
            SERVER + ".rpc..",
            SERVER + ".peer..",
            SERVER + ".tls..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("io.grpc..")
        .check(CLASSES);
  }

  /** {@code boot} reads the configuration, so the configuration must not depend on any package. */
  @Test
  void onlyTheEntryPointsOfTheApiUseOtherPackages() {
    noClasses()
        .that()
        .resideInAPackage(SERVER)
        .and()
        .doNotHaveSimpleName("EmbeddedServer")
        .and()
        .doNotHaveSimpleName("ClusterInstance")
        .and()
        .doNotHaveSimpleName("SnapshotRestore")
        .and()
        .doNotHaveSimpleName("ServerInternals")
        .should()
        .dependOnClassesThat(resideInAPackage(SERVER + "..").and(not(resideInAPackage(SERVER))))
        .check(CLASSES);
    noClasses()
        .that()
        .resideInAPackage(SERVER)
        .should()
        .dependOnClassesThat(
            resideInAPackage(SERVER + "..")
                .and(not(resideInAnyPackage(SERVER, SERVER + ".boot.."))))
        .check(CLASSES);
  }

  @Test
  void thePublicApiShowsOnlyItsOwnTypesAndTheJdks() {
    List<String> foreign =
        CLASSES.stream()
            .filter(type -> type.getPackageName().equals(SERVER) && isPublic(type))
            .flatMap(type -> type.getCodeUnits().stream())
            .filter(ArchitectureTest::isPublic)
            .flatMap(unit -> unit.getAllInvolvedRawTypes().stream())
            .map(JavaClass::getBaseComponentType)
            .filter(type -> !type.isPrimitive())
            .map(JavaClass::getPackageName)
            .filter(name -> !name.equals(SERVER) && !name.startsWith("java."))
            .filter(name -> !name.equals("io.cornerstone.client"))
            .distinct()
            .toList();
    assertThat(foreign).isEmpty();
  }

  private static boolean isPublic(HasModifiers element) {
    return element.getModifiers().contains(JavaModifier.PUBLIC);
  }

  @Test
  void packagesHaveNoCycles() {
    slices().matching(SERVER + ".(*)..").should().beFreeOfCycles().check(CLASSES);
    slices().matching(SERVER + ".rpc.(*)..").should().beFreeOfCycles().check(CLASSES);
  }

  @Test
  void thePartsOfBootUseOnlyThoseBelowThem() {
    fromTopToBottom(
        "boot.instance",
        "boot",
        "boot.report",
        "boot.credentials",
        "boot.firststart",
        "boot.port",
        "boot.runtime");
  }

  @Test
  void thePartsOfTheAutopilotUseOnlyThoseBelowThem() {
    fromTopToBottom(
        "autopilot",
        "autopilot.splitbrain",
        "autopilot.recovery",
        "autopilot.forming",
        "autopilot.rank",
        "autopilot.local",
        "autopilot.voters",
        "autopilot.discovery",
        "autopilot.report",
        "autopilot.state",
        "autopilot.cluster");
  }

  /** Checks that these are all packages of one layer, and that none uses an earlier one. */
  private static void fromTopToBottom(String... names) {
    final String[] packages =
        Arrays.stream(names).map(name -> SERVER + "." + name).toArray(String[]::new);
    classes()
        .that()
        .resideInAPackage(SERVER + "." + names[0].replaceFirst("\\..*", "") + "..")
        .should()
        .resideInAnyPackage(packages)
        .check(CLASSES);
    for (int i = 1; i < packages.length; i++) {
      noClasses()
          .that()
          .resideInAPackage(packages[i])
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(Arrays.copyOf(packages, i))
          .check(CLASSES);
    }
  }

  @Test
  void ofTheClientAMemberUsesTheProtocolAndTheSharedReadersAlone() {
    noClasses()
        .that()
        .resideInAPackage(SERVER + "..")
        .and()
        .resideOutsideOfPackages( // They hand out clients.
            SERVER, SERVER + ".boot", SERVER + ".boot.instance", SERVER + ".boot.runtime")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("io.cornerstone.client..", "io.cornerstone.internal.yaml")
        .check(CLASSES);
  }

  @Test
  void timeThreadsAndChanceComeFromEnv() {
    noClasses()
        .that(resideInAPackage(SERVER + "..").and(not(resideInAPackage(SERVER + ".env.."))))
        .should()
        .callMethod(System.class, "nanoTime")
        .orShould()
        .callMethod(System.class, "currentTimeMillis")
        .orShould()
        .callMethod(Instant.class, "now")
        .orShould()
        .callMethod(Thread.class, "sleep", long.class)
        .orShould()
        .callConstructor(Thread.class, Runnable.class)
        .orShould()
        .callConstructor(Thread.class, Runnable.class, String.class)
        .orShould()
        .callConstructor(Random.class)
        .orShould()
        .callMethod(ForkJoinPool.class, "commonPool")
        .check(CLASSES);
  }

  @Test
  void theLibraryLogsThroughSlf4jAlone() {
    noClasses()
        .that()
        .resideInAPackage(SERVER + "..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("java.util.logging..")
        .check(CLASSES);
  }

  @Test
  void allClassesLogThroughServerLog() {
    noClasses()
        .that()
        .resideInAPackage(SERVER + "..")
        .and()
        .haveNameNotMatching(".*\\.ServerLog(\\$.*)?")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("org.slf4j..")
        .because("the report of a failed test gets the lines of a member from ServerLog")
        .check(CLASSES);
  }

  @Test
  void runsWithTheGuavaThatGrpcBrings() {
    AndroidGuava.SUFFICES.check(CLASSES);
  }
}
