package io.cornerstone.client;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import io.cornerstone.client.internal.bulk.BulkPut;
import io.cornerstone.client.internal.env.ClientSeams;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ArchitectureTest {
  private static final JavaClasses CLASSES = PublicApi.ALL_CLASSES;

  private static final String MICROMETER = "io.cornerstone.client.observe.micrometer";
  private static final String RESILIENCE4J = "io.cornerstone.client.resilience4j";
  private static final String JSON = "io.cornerstone.client.json";
  private static final String OPEN_TELEMETRY = "io.cornerstone.client.observe.opentelemetry";

  private static final Set<String> PROTOCOL_IN_PUBLIC =
      Set.of(EtcdError.class.getName(), StatusCode.class.getName());

  @Test
  void publicSignaturesUseNoLibraryTypes() {
    classes()
        .that()
        .resideOutsideOfPackages("..internal..", MICROMETER, OPEN_TELEMETRY, JSON, RESILIENCE4J)
        .and()
        .arePublic()
        .should(haveCleanSignatures())
        .check(CLASSES);
  }

  @Test
  void onlyOnePackageUsesEachOptionalLibrary() {
    noClasses()
        .that()
        .resideOutsideOfPackage(RESILIENCE4J)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("io.github.resilience4j.retry..", RESILIENCE4J)
        .check(CLASSES);
    noClasses()
        .that()
        .resideOutsideOfPackage(JSON)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("com.fasterxml..", "tools.jackson..", "com.google.gson..", JSON)
        .check(CLASSES);
    noClasses()
        .that()
        .resideOutsideOfPackage(MICROMETER)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("io.micrometer..", MICROMETER)
        .check(CLASSES);
    noClasses()
        .that()
        .resideOutsideOfPackage(OPEN_TELEMETRY)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("io.opentelemetry..", OPEN_TELEMETRY)
        .check(CLASSES);
    noClasses()
        .that()
        .resideOutsideOfPackage("io.cornerstone.client.internal.observe")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("jdk.jfr..")
        .check(CLASSES);
  }

  @Test
  void publicPackagesUseNoLibrary() {
    noClasses()
        .that()
        .resideOutsideOfPackage("..internal..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "io.grpc..",
            "com.google.protobuf..",
            "com.google.common..",
            "io.github.resilience4j.core..",
            "org.snakeyaml..")
        .check(CLASSES);
  }

  @Test
  void publicPartsDoNotUseInternalPackages() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "io.cornerstone.client.kv",
            "io.cornerstone.client.txn",
            "io.cornerstone.client.lease",
            "io.cornerstone.client.watch",
            "io.cornerstone.client.cluster",
            "io.cornerstone.client.maintenance",
            "io.cornerstone.client.auth",
            "io.cornerstone.client.lock",
            "io.cornerstone.client.election")
        .should()
        .dependOnClassesThat(
            resideInAPackage("..internal..")
                .and(not(resideInAPackage("..internal.flow..")))
                // Kv.putAll needs a default, or a user's own Kv would break. That default calls
                // BulkPut, which writes through Kv. Without this cycle, the batching would need a
                // second implementation.
                .and(not(equivalentTo(BulkPut.class))))
        .check(CLASSES);
  }

  @Test
  void flowPackageDoesNotDependOnTheClient() {
    noClasses()
        .that()
        .resideInAPackage("..internal.flow..")
        .should()
        .dependOnClassesThat(
            resideInAPackage("io.cornerstone..")
                .and(not(resideInAPackage("..internal.flow..")))
                .and(not(equivalentTo(Log.class))))
        .check(CLASSES);
  }

  /** The server uses these readers too, and must not load the client or the YAML library. */
  @Test
  void sharedReadersStandAlone() {
    JavaClasses readers =
        new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages(
                "io.cornerstone.internal.text",
                "io.cornerstone.internal.net",
                "io.cornerstone.internal.tls");
    slices().matching("io.cornerstone.internal.(*)").should().beFreeOfCycles().check(readers);
    noClasses()
        .that()
        .doNotHaveSimpleName("SizeErrors") // It reads the exceptions of the client.
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "io.cornerstone.client..", "io.cornerstone.internal.yaml", "org.snakeyaml..")
        .check(readers);
  }

  @Test
  void packagesHaveNoCycles() {
    // The client and the views use all parts. The parts themselves are layers.
    slices()
        .matching(
            "io.cornerstone.client.(kv|txn|lease|watch|cluster|maintenance|auth|lock|election)..")
        .should()
        .beFreeOfCycles()
        .check(CLASSES);
    slices()
        .matching("io.cornerstone.client.internal.(*)..")
        .should()
        .beFreeOfCycles()
        .check(CLASSES);
  }

  @Test
  void onlyTheEnvironmentUsesClocksThreadsAndRandomness() {
    noClasses()
        .that()
        .resideOutsideOfPackage("io.cornerstone.client.internal.env")
        .should()
        .callMethod(System.class, "nanoTime")
        .orShould()
        .callMethod(System.class, "currentTimeMillis")
        .orShould()
        .callMethod(Thread.class, "sleep", long.class)
        .orShould()
        .callConstructor(Thread.class, Runnable.class)
        .orShould()
        .dependOnClassesThat()
        .haveFullyQualifiedName("java.util.Random")
        .orShould()
        .dependOnClassesThat()
        .haveFullyQualifiedName("java.util.concurrent.ThreadLocalRandom")
        .orShould()
        .dependOnClassesThat()
        .haveFullyQualifiedName("java.util.concurrent.ForkJoinPool")
        .orShould()
        .dependOnClassesThat()
        .resideInAPackage("java.util.logging")
        .check(CLASSES);
  }

  /**
   * Setting the wall clock must not affect leases, deadlines or pauses. The suspend detector only
   * concludes from it that a lease must be confirmed.
   */
  @Test
  void onlyTokensAndTheSuspendDetectorReadTheWallClock() {
    noClasses()
        .that()
        .doNotHaveSimpleName("Tokens")
        .and()
        .doNotHaveSimpleName("SuspendDetector")
        .should()
        .callMethod(ClientSeams.class, "wallMillis")
        .check(CLASSES);
  }

  @Test
  void stateMachinesArePure() {
    noClasses()
        .that()
        .haveSimpleName("WatchMux")
        .or()
        .haveSimpleName("KeepAliveSchedule")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "io.grpc..", "..internal.transport..", "..internal.env..", "..internal.callback..")
        .check(CLASSES);
  }

  private static ArchCondition<JavaClass> haveCleanSignatures() {
    return new ArchCondition<>("use only types of the JDK and the client in public signatures") {
      @Override
      public void check(JavaClass type, ConditionEvents events) {
        type.getMethods().stream()
            .filter(ArchitectureTest::isExposed)
            .forEach(method -> check(type, method, events));
        type.getConstructors().stream()
            .filter(ArchitectureTest::isExposed)
            .forEach(constructor -> check(type, constructor, events));
        for (JavaField field : type.getFields()) {
          if (field.getModifiers().contains(JavaModifier.PUBLIC)) {
            field.getAllInvolvedRawTypes().forEach(t -> check(type, t, events));
          }
        }
      }

      private void check(JavaClass type, JavaCodeUnit unit, ConditionEvents events) {
        Stream.of(
                unit.getReturnType().getAllInvolvedRawTypes().stream(),
                unit.getParameterTypes().stream()
                    .flatMap(parameter -> parameter.getAllInvolvedRawTypes().stream()),
                unit.getExceptionTypes().stream())
            .flatMap(stream -> stream)
            .forEach(t -> check(type, t, events));
      }

      private void check(JavaClass type, JavaClass used, ConditionEvents events) {
        JavaClass base = used.getBaseComponentType();
        boolean clean =
            base.isPrimitive()
                || base.getName().startsWith("java.")
                || base.getName().startsWith("javax.net.ssl.")
                || PROTOCOL_IN_PUBLIC.contains(base.getName())
                || (base.getName().startsWith("io.cornerstone.client.")
                    && !base.getPackageName().contains(".internal"));
        if (!clean) {
          events.add(
              SimpleConditionEvent.violated(type, type.getName() + " exposes " + base.getName()));
        }
      }
    };
  }

  private static boolean isExposed(JavaCodeUnit unit) {
    return unit.getModifiers().contains(JavaModifier.PUBLIC)
        || unit.getModifiers().contains(JavaModifier.PROTECTED);
  }
}
