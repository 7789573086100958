package io.cornerstone.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** All lines pass through {@code Log}, which escapes the text of users. */
class LogRulesTest {
  private static final Set<String> LOGGERS =
      Set.of(
          "org.slf4j.Logger",
          "org.slf4j.spi.LocationAwareLogger",
          "org.apache.commons.logging.Log",
          "java.lang.System$Logger",
          "java.util.logging.Logger");

  @Test
  void onlyLogCallsALoggingLibrary() {
    Stream<JavaClass> classes =
        new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .importPackages(
                    Stream.of(
                            "client",
                            "internal",
                            "protocol",
                            "recipes",
                            "server",
                            "spring",
                            "kotlin",
                            "cli")
                        .map(name -> "io.cornerstone." + name)
                        .toList())
                .stream();

    assertThat(classes.filter(LogRulesTest::callsALogger).map(JavaClass::getSimpleName))
        .as("use Log.of, or ServerLog.of in the server")
        .containsExactlyInAnyOrder("Log", "NetworkLog"); // The latter only installs a handler.
  }

  private static boolean callsALogger(JavaClass type) {
    return type.getCodeUnitAccessesFromSelf().stream()
        .map(JavaCodeUnitAccess::getTargetOwner)
        .anyMatch(owner -> LOGGERS.contains(owner.getName()));
  }
}
