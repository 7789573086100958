package io.cornerstone.cli;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.cornerstone.client.internal.GrpcClient;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.shared.ThisProcess;
import java.time.Instant;
import java.util.Random;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.Test;

/** The arrows between the packages of the program. */
class ArchitectureTest {
  private static final String CLI = "io.cornerstone.cli";
  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages(CLI);

  @Test
  void packagesHaveNoCycles() {
    slices().matching(CLI + ".(*)..").should().beFreeOfCycles().check(CLASSES);
    slices().matching(CLI + ".proxy.(*)..").should().beFreeOfCycles().check(CLASSES);
    slices().matching(CLI + ".ctl.(*)..").should().beFreeOfCycles().check(CLASSES);
  }

  @Test
  void onlyRepairToolsDiscoveryV2AndTheCheckOfCallersUseTheServersInternals() {
    noClasses()
        .that()
        .resideInAPackage(CLI + "..")
        .and()
        .resideOutsideOfPackages(CLI + ".v2", CLI + ".proxy..")
        .and()
        .haveNameNotMatching(
            ".*\\.(UtlCommand|RecoverCommand|SnapshotCommand|StatusView|HashView|Bootstrap"
                + "|CallerSettings)")
        .should()
        .dependOnClassesThat(
            resideInAPackage("io.cornerstone.server..")
                .and(not(resideInAPackage("io.cornerstone.server")))
                .and(not(resideInAPackage("io.cornerstone.server.refusal"))))
        .because("the server's public API is its root package")
        .check(CLASSES);
  }

  @Test
  void ofTheRecipesInternalsOnlyFormatsAndThePackageForOperatorsAreUsed() {
    noClasses()
        .should()
        .dependOnClassesThat(
            resideInAPackage("io.cornerstone.recipes..internal..")
                .and(
                    not(
                        resideInAnyPackage(
                            "io.cornerstone.recipes.internal.operator",
                            "io.cornerstone.recipes.internal.layout",
                            "io.cornerstone.recipes.internal.layout.schedule",
                            "io.cornerstone.recipes.job.internal.layout",
                            "io.cornerstone.recipes.timer.internal.layout")))
                .and(not(belongToAnyOf(Arguments.class, Failures.class, ThisProcess.class))))
        .because("the tools work on stored data, and run no recipe through its internals")
        .check(CLASSES);
  }

  @Test
  void theControlCommandIsAClient() {
    noClasses()
        .that()
        .resideInAPackage(CLI + ".ctl..")
        .should()
        .dependOnClassesThat(
            resideInAnyPackage(
                    "io.cornerstone.server..",
                    "io.cornerstone.client.internal..",
                    "io.grpc..",
                    "com.google.protobuf..")
                // No setting lets a client use endpoints of different clusters.
                .and(not(belongToAnyOf(GrpcClient.class))))
        .because("it stands on the public client and the shared readers alone")
        .check(CLASSES);
  }

  @Test
  void noClassReadsTheClockOrCreatesAThreadDirectly() {
    noClasses()
        .that(resideInAPackage(CLI + "..").and(not(resideInAPackage(CLI + ".ctl.."))))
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
  void theLogAloneUsesTheJdksLogging() {
    noClasses()
        .that(resideInAPackage(CLI + "..").and(not(resideInAPackage(CLI + ".log.."))))
        .should()
        .dependOnClassesThat()
        .resideInAPackage("java.util.logging..")
        .check(CLASSES);
  }
}
