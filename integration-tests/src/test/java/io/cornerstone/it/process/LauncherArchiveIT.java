package io.cornerstone.it.process;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks which archive the launcher passes to a {@code java} that only prints its arguments. */
class LauncherArchiveIT {
  private static final String MAPS = "-XX:AOTCache=";
  private static final String CREATES = "-Dcornerstone.archive=";
  private static final String LAUNCHER =
      System.getProperty("cornerstone.root") + "/bin/cornerstone";

  private final Path dir;
  private final Path cache;
  private final String place;
  private final Path archive;

  LauncherArchiveIT(@TempDir Path temporary) throws IOException {
    dir = temporary.toRealPath();
    cache = dir.resolve("above/cache");
    Path java = Files.createDirectories(dir.resolve("jdk/bin")).resolve("java");
    permit(Files.writeString(java, "#!/bin/sh\nprintf '%s\\n' \"$@\"\n"), "rwx------");
    Files.writeString(dir.resolve("jdk/release"), "JAVA_VERSION=\"25.0.1\"\n");
    Files.createFile(dir.resolve("server.jar"));
    String creates =
        launch("").stream().filter(word -> word.startsWith(CREATES)).findAny().orElseThrow();
    place = creates.substring(CREATES.length());
    archive = Files.writeString(Path.of(place + "-930766865-9.jsa"), "123456789"); // By cksum.
    permit(archive, "rw-r--r--");
  }

  @Test
  void mapsAnIntactArchiveUnlessTheUserHasChosen() {
    assertThat(launch("")).contains(MAPS + archive);
    assertThat(launch("-Xshare:off")).noneMatch(word -> word.startsWith(MAPS));
  }

  /** An image is built in one time zone, and runs in another. */
  @Test
  void findsTheArchiveInEveryTimeZone() {
    assertThat(launch(List.of("env", "TZ=AAA-13:17", LAUNCHER), "")).contains(MAPS + archive);
  }

  @Test
  void ignoresTheArchiveOfAnEarlierJar() throws IOException {
    Files.setLastModifiedTime(dir.resolve("server.jar"), FileTime.fromMillis(1_000_000));
    assertThat(launch("")).noneMatch(word -> word.startsWith(MAPS));
  }

  /** Reproducible builds give the jars of all releases one time. */
  @Test
  void ignoresTheArchiveOfAnotherJarWithTheSameTime() throws IOException {
    Path jar = dir.resolve("server.jar");
    FileTime time = Files.getLastModifiedTime(jar);
    Files.setLastModifiedTime(Files.writeString(jar, "the next release"), time);
    assertThat(launch("")).noneMatch(word -> word.startsWith(MAPS));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "1234", "123456780"})
  void replacesADamagedArchive(String content) throws IOException {
    Files.writeString(archive, content);
    assertThat(launch("")).contains(CREATES + place).noneMatch(word -> word.startsWith(MAPS));
    assertThat(archive).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({
    "0, rw-rw-r--",
    "0, rw-r--rw-",
    "1, rwxrwxr-x",
    "1, rwxr-xrwx",
    "2, rwxrwxr-x",
    "2, rwxr-xrwx"
  })
  void ignoresWhatOthersCanWrite(int levelsUp, String permissions) throws IOException {
    permit(above(levelsUp), permissions);
    assertThat(launch("")).noneMatch(word -> word.startsWith(MAPS));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void ignoresWhatAnotherUserOwns(int levelsUp) throws IOException {
    assumeTrue(Files.getAttribute(dir, "unix:uid").equals(0), "only root can give files away");
    Files.setAttribute(above(levelsUp), "unix:uid", 12345);
    assertThat(launch("")).noneMatch(word -> word.startsWith(MAPS));
  }

  @Test
  void ignoresALinkToAnArchive() throws IOException {
    Files.createSymbolicLink(archive, Files.move(archive, dir.resolve("elsewhere")));
    assertThat(launch("")).noneMatch(word -> word.startsWith(MAPS));
  }

  @Test
  void createsTheArchiveInTheUsersCacheIfTheDirectoryIsOpen() throws IOException {
    permit(cache, "rwxrwxrwx");
    assertThat(launch("")).anyMatch(word -> word.startsWith(CREATES + dir.resolve("home")));
  }

  /** Small images have no {@code find}, and their {@code sh} may be Bash. */
  @Test
  void startsQuietlyWithoutAnArchiveIfFindFails() throws IOException {
    Path find = Files.createDirectory(dir.resolve("tools")).resolve("find");
    permit(Files.writeString(find, "#!/bin/sh\necho not found >&2\nexit 127\n"), "rwx------");
    String path = "PATH=" + find.getParent() + ":" + System.getenv("PATH");
    assertThat(launch(List.of("env", path, "bash", "--posix", LAUNCHER), ""))
        .contains("-jar")
        .noneMatch(word -> word.startsWith(MAPS) || word.startsWith(CREATES));
  }

  private Path above(int levels) {
    return levels == 0 ? archive : requireNonNull(above(levels - 1).getParent());
  }

  private static void permit(Path path, String permissions) throws IOException {
    Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(permissions));
  }

  /** Returns the arguments of the JVM. */
  private List<String> launch(String options) {
    return launch(List.of(LAUNCHER), options);
  }

  private List<String> launch(List<String> command, String options) {
    CommandResult result =
        RunningCommand.run(
            command,
            Map.of(
                "JAVA_HOME", dir.resolve("jdk").toString(),
                "CORNERSTONE_JAR", dir.resolve("server.jar").toString(),
                "CORNERSTONE_JAVA_OPTS", options,
                "CORNERSTONE_CACHE", cache.toString(),
                "XDG_CACHE_HOME", dir.resolve("home").toString()),
            "",
            Duration.ofMinutes(1));
    assertThat(result.err()).isEmpty();
    return result.out().lines().toList();
  }
}
