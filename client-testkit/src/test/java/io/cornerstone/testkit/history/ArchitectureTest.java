package io.cornerstone.testkit.history;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Test;

class ArchitectureTest {
  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages("io.cornerstone.testkit.history");

  @Test
  void theCheckerWorksForAnySystem() {
    classes()
        .that()
        .resideInAPackage("io.cornerstone.testkit.history")
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage("io.cornerstone.testkit.history", "java..", "org.jspecify..")
        .check(CLASSES);
  }

  @Test
  void recordedClientsNeedNoClusterOfTheTestKit() {
    noClasses()
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "io.cornerstone.server..",
            "io.cornerstone.testkit.cluster..",
            "io.cornerstone.testkit.fault..",
            "io.cornerstone.testkit.junit..")
        .check(CLASSES);
  }
}
