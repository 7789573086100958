package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cornerstone.testkit.cluster.TestCluster;
import java.io.File;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

class JarTest {
  /** An adapter would take the relocated library, and ignore the annotations of the user's one. */
  @Test
  void hasNoAdapterForARelocatedLibrary() throws Exception {
    assertEquals(List.of(), files("io/cornerstone/client/.*(Gson|resilience4j).*"));
  }

  /** Libraries and tools read versions from these files. */
  @Test
  void hidesNoVersionOfAnotherLibrary() throws Exception {
    assertEquals(List.of(), files("META-INF/maven/(?!io\\.cornerstone/).*"));
  }

  private static List<String> files(String pattern) throws Exception {
    File jar = new File(TestCluster.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    try (ZipFile zip = new ZipFile(jar)) {
      return zip.stream()
          .filter(entry -> !entry.isDirectory())
          .map(ZipEntry::getName)
          .filter(name -> name.matches(pattern))
          .toList();
    }
  }
}
