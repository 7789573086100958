package io.cornerstone.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The build uses the class path, so no compiler checks the descriptors. */
class ModuleDescriptorsTest {
  private static final Path ROOT = Path.of(System.getProperty("cornerstone.root", ".."));

  @ParameterizedTest
  @ValueSource(strings = {"client-core", "client-recipes", "server-embedded", "client-testkit"})
  void whatOurModulesShareIsOpenToTheClassPath(String module) throws IOException {
    List<String> api = packages(module, "exports ([\\w.]+);");

    assertThat(packages(module, "opens ([\\w.]+);"))
        .filteredOn(name -> !api.contains(name))
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(packages(module, "exports ([\\w.]+) to\\b"));
  }

  /** The JVM refuses to read a module that does. */
  @ParameterizedTest
  @ValueSource(strings = {"client-core", "client-recipes", "server-embedded", "client-testkit"})
  void noDirectiveNamesAPackageTwice(String module) throws IOException {
    assertThat(packages(module, "(?m)^ *((exports|opens) [\\w.]+)"))
        .isNotEmpty()
        .doesNotHaveDuplicates();
  }

  @Test
  void allThatTheKitUsesIsExportedToIt() throws IOException {
    String toTheKit = "exports ([\\w.]+)(;| to[^;]*io\\.cornerstone\\.testkit)";
    List<String> exported = new ArrayList<>(packages("client-core", toTheKit));
    exported.addAll(packages("server-embedded", toTheKit));

    List<String> used =
        new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages("io.cornerstone.testkit")
                .stream()
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .map(dependency -> dependency.getTargetClass().getPackageName())
                .filter(name -> name.matches("io\\.cornerstone\\.(?!testkit).*"))
                .distinct()
                .toList();

    assertThat(used).isNotEmpty().isSubsetOf(exported);
  }

  private static List<String> packages(String module, String directive) throws IOException {
    String text = Files.readString(ROOT.resolve(module + "/src/main/module/module-info.java"));
    return Pattern.compile(directive).matcher(text).results().map(one -> one.group(1)).toList();
  }
}
