package io.cornerstone.it.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * The content of the archives in {@code src/test/resources/fixtures}: keys with a history, a lease,
 * users and v2 keys. Each has the data directories {@code stopped} and {@code killed}, and {@code
 * snapshot.db}. The archive of a release has its version as its name, and from 0.2.0 on also an
 * {@link InstanceFixture}. From 0.6.0 on, {@code VERSION-restored.zip} has the directory {@code
 * restored}, which the release has restored from its snapshot. From 0.7.0 on, {@code
 * VERSION-waiting.zip} has a {@link WaitNoteFixture}, and {@code VERSION-refused.zip} a {@link
 * RefusalFixture}. {@code tools/fixtures/make} writes them.
 */
final class Fixture {
  /** The content of 0.1.0 after a {@link LaterMember} has raised the version. */
  static final String RAISED = "raised.zip";

  private static final String ROOT = "root:secret";

  private Fixture() {}

  static void fill(String url) throws IOException, InterruptedException {
    CtlInProcess ctl = new CtlInProcess(url);
    run(ctl, "put", "app/color", "red"); // Revision 2.
    run(ctl, "put", "app/color", "green");
    run(ctl, "put", "gone", "soon");
    run(ctl, "del", "gone");
    String lease = run(ctl, "lease", "grant", "86400").split(" ", -1)[1];
    run(ctl, "put", "app/leased", "held", "--lease=" + lease);
    assertThat(v2(url, "PUT", "?value=blue")).contains("\"value\":\"blue\"");
    run(ctl, "role", "add", "reader");
    run(ctl, "role", "grant-permission", "reader", "read", "app/", "--prefix");
    run(ctl, "user", "add", "anna:hers");
    run(ctl, "user", "grant-role", "anna", "reader");
    run(ctl, "user", "add", ROOT);
    run(ctl, "auth", "enable");
  }

  /** Checks everything that {@link #fill} has written with the v3 API. */
  static void assertServed(String url) {
    CtlInProcess ctl = new CtlInProcess(url);
    assertThat(run(ctl, "--user=anna:hers", "get", "app/", "--prefix"))
        .isEqualTo("app/color\ngreen\napp/leased\nheld\n");
    assertThat(ctl.run("", Map.of(), "--user=anna:hers", "put", "app/color", "black").err())
        .contains("permission denied");
    assertThat(ctl.run("", Map.of(), "get", "app/color").err()).contains("user name is empty");
    assertThat(asRoot(url, "get", "app/color", "--rev=2")).isEqualTo("app/color\nred\n");
    assertThat(asRoot(url, "get", "gone")).isEmpty();
    List<String> leases = asRoot(url, "lease", "list").lines().skip(1).toList();
    assertThat(leases).hasSize(1);
    assertThat(asRoot(url, "lease", "timetolive", leases.get(0), "--keys"))
        .contains("TTL(86400s)", "app/leased");
  }

  static void assertV2Served(String url) throws IOException, InterruptedException {
    assertThat(v2(url, "GET", "")).contains("\"value\":\"blue\"");
  }

  static String asRoot(String url, String... arguments) {
    List<String> all = new ArrayList<>(List.of("--user=" + ROOT));
    all.addAll(List.of(arguments));
    return run(new CtlInProcess(url), all.toArray(String[]::new));
  }

  private static String run(CtlInProcess ctl, String... arguments) {
    CommandResult result = ctl.run("", Map.of(), arguments);
    assertThat(result.exitCode()).as(result.both()).isZero();
    return result.out();
  }

  private static String v2(String url, String method, String query)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url + "/v2/keys/old/color" + query))
            .version(HttpClient.Version.HTTP_1_1)
            .timeout(Duration.ofMinutes(1))
            .header(
                "Authorization",
                "Basic " + Base64.getEncoder().encodeToString(ROOT.getBytes(UTF_8)))
            .method(method, HttpRequest.BodyPublishers.noBody())
            .build();
    return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString()).body();
  }

  /** Extracts an archive that is checked in, and returns {@code target}. */
  static Path unpack(String name, Path target) throws IOException {
    InputStream resource =
        requireNonNull(Fixture.class.getResourceAsStream("/fixtures/" + name), name);
    try (ZipInputStream zip = new ZipInputStream(resource)) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path file = target.resolve(entry.getName());
        Files.createDirectories(file.getParent());
        Files.copy(zip, file);
      }
    }
    return target;
  }

  /** Archives the files of a directory, without the preallocated zeros of the log. */
  static void pack(Path directory, Path archive) throws IOException {
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
      for (Path file : files(directory)) {
        byte[] bytes = Files.readAllBytes(file);
        int length = bytes.length;
        while (file.toString().endsWith(".wal") && bytes[length - 1] == 0) {
          length--;
        }
        zip.putNextEntry(new ZipEntry(directory.relativize(file).toString()));
        zip.write(bytes, 0, length);
      }
    }
  }

  static void copy(Path directory, Path target) throws IOException {
    for (Path file : files(directory)) {
      Path copy = target.resolve(directory.relativize(file));
      Files.createDirectories(copy.getParent());
      Files.copy(file, copy);
    }
  }

  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.filter(Files::isRegularFile).sorted().toList();
    }
  }
}
