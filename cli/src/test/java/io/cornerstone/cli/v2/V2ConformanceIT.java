package io.cornerstone.cli.v2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Compares the v2 API with that of etcd 3.4, and runs real clients against it. */
@Timeout(300)
class V2ConformanceIT {
  private static final Path RESOURCES = Path.of("src/test/resources/v2");
  private static final Path CASES = RESOURCES.resolve("cases.txt");
  private static final boolean IS_LONG = Boolean.getBoolean("cornerstone.long");
  private static final String OURS = "  ours: ";

  @TempDir Path dir;

  private static EmbeddedServer server() {
    return V2Api.start(ServerConfig.DEFAULT.withName("one"));
  }

  @Test
  void theServerAnswersAsTheTableSays() throws IOException {
    try (EmbeddedServer server = server()) {
      List<String> table = Files.readAllLines(CASES);
      assertLines(answered(table, V2Http.of(server), true), table);
    }
  }

  @Test
  void etcdAnswersAsTheTableSays() throws IOException {
    assumeTrue(IS_LONG || System.getProperty("rewrite") != null, "left to the long run");
    try (EtcdWithV2 etcd = new EtcdWithV2(dir, "one")) {
      List<String> answered = answered(Files.readAllLines(CASES), etcd.ready(), false);
      if (System.getProperty("rewrite") != null) {
        Files.write(CASES, answered);
      }
      assertLines(answered, Files.readAllLines(CASES));
    }
  }

  private static void assertLines(List<String> actual, List<String> table) {
    for (int i = 0; i < table.size(); i++) {
      assertThat(actual.get(i)).as("%s:%d", CASES, i + 1).isEqualTo(table.get(i));
    }
  }

  /** Returns the table with the responses of one server in place of those expected of it. */
  private static List<String> answered(List<String> table, V2Http http, boolean isOurs) {
    CaseRun run = new CaseRun(http);
    List<String> lines = new ArrayList<>(table);
    for (int i = 0; i < lines.size(); i++) {
      if (lines.get(i).matches("[A-Z].*")) {
        boolean differs = isOurs && i + 2 < lines.size() && lines.get(i + 2).startsWith(OURS);
        lines.set(differs ? i + 2 : i + 1, (differs ? OURS : "  ") + run.run(lines.get(i)));
      }
    }
    return lines;
  }

  @Test
  void randomRequestsGetTheResponsesOfEtcd() throws IOException {
    long seed = Long.getLong("cornerstone.seed", 1);
    Random random = new Random(seed);
    try (EtcdWithV2 etcd = new EtcdWithV2(dir, "one");
        EmbeddedServer server = server()) {
      CaseRun expected = new CaseRun(etcd.ready());
      CaseRun actual = new CaseRun(V2Http.of(server));
      for (int i = 0; i < Integer.getInteger("operations", IS_LONG ? 300 : 100); i++) {
        String request = request(random);
        assertThat(actual.run(request))
            .as("cornerstone.seed %d, request %d: %s", seed, i, request)
            .isEqualTo(expected.run(request));
      }
    }
  }

  private static String request(RandomGenerator random) {
    StringBuilder line =
        new StringBuilder(pick(random, "PUT PUT PUT PUT GET DELETE DELETE POST") + " ");
    for (int depth = random.nextInt(20) == 0 ? 0 : random.nextInt(1, 4); depth > 0; depth--) {
      line.append(pick(random, "/a /a /a-b /_h"));
    }
    line.append("?sorted=true").append(pick(random, "&value=x &value=y &"));
    for (int options = random.nextInt(4); options > 0; options--) {
      line.append('&')
          .append(
              pick(
                  random,
                  "dir=true recursive=true recursive=1 prevExist=true prevExist=false prevValue=x"
                      + " prevIndex=#5 ttl=9000 refresh=true&ttl=9000 noValueOnSuccess=true"));
    }
    return line.toString();
  }

  private static String pick(RandomGenerator random, String words) {
    String[] all = words.split(" ", -1);
    return all[random.nextInt(all.length)];
  }

  @Test
  void pythonEtcdWorks() throws IOException {
    assumeTrue(
        EtcdWithV2.run("python3", "-c", "import etcd; etcd.Lock").isEmpty(),
        "python-etcd is not installed");
    try (EmbeddedServer server = server()) {
      checkPython(V2Http.of(server));
    }
    try (EtcdWithV2 etcd = new EtcdWithV2(dir, "one")) {
      checkPython(etcd.ready());
    }
  }

  private static void checkPython(V2Http http) {
    assertThat(
            EtcdWithV2.run(
                "python3", RESOURCES.resolve("client.py").toString(), "" + http.url().getPort()))
        .endsWith("passed\n");
  }

  @Test
  void etcdctlWorksInItsV2Mode() {
    assumeTrue(
        EtcdWithV2.run("env", "ETCDCTL_API=2", "etcdctl", "--version").contains("API version: 2"),
        "no etcdctl with the v2 API is installed");
    try (EmbeddedServer server = server()) {
      String start =
          "env ETCDCTL_API=2 etcdctl --timeout=60s --total-timeout=60s --endpoints="
              + V2Http.of(server).url()
              + " ";
      Function<String, String> ctl = command -> EtcdWithV2.run((start + command).split(" ", -1));
      assertThat(ctl.apply("mk /d/k one")).isEqualTo("one\n");
      assertThat(ctl.apply("set --swap-with-value=no /d/k two"))
          .contains("101: Compare failed ([no != one])");
      assertThat(ctl.apply("ls -r -p /")).isEqualTo("/d/\n/d/k\n");
      assertThat(ctl.apply("watch -r --after-index=1 /d")).isEqualTo("[create] /d/k\none\n");
      assertThat(ctl.apply("member list")).contains("name=one", "isLeader=true");
    }
  }

  @Test
  void theExampleRuns() {
    assumeTrue(EtcdWithV2.run("curl", "--version").startsWith("curl "), "curl is not installed");
    try (EmbeddedServer server = server()) {
      assertThat(EtcdWithV2.run("sh", "../examples/v2-api.sh", V2Http.of(server).url().toString()))
          .containsSubsequence(
              "\"set\"",
              "\"compareAndSwap\"",
              "Compare failed",
              "\"nodes\"",
              "\"expire\"",
              "\"delete\"");
    }
  }
}
