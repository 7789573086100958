package io.cornerstone.it.process;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.testkit.cluster.TestCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Gives the same command lines to {@code ctl} and to the etcdctl in {@code -Dcornerstone.etcdctl},
 * each on a server of its own, and compares exit codes and standard output. Each difference that
 * this class allows is listed in docs/reference/ctl.md.
 */
class CtlLikeNewestEtcdctlIT {
  private static final String ETCDCTL = System.getProperty("cornerstone.etcdctl", "");

  @AutoClose private final TestCluster theirCluster = TestCluster.start(1);
  @AutoClose private final TestCluster ourCluster = TestCluster.start(1);
  private final SoftAssertions softly = new SoftAssertions();
  private final Tool theirs;
  private final Tool ours;

  CtlLikeNewestEtcdctlIT() {
    URI url = URI.create(theirCluster.member(0).endpoint());
    theirs = new Tool(new Etcdctl(Path.of(ETCDCTL), List.of(url))::runWith);
    CtlInProcess ctl = new CtlInProcess(URI.create(ourCluster.member(0).endpoint()).getAuthority());
    ours = new Tool((input, words) -> ctl.run(input, Map.of(), words));
  }

  @BeforeAll
  static void needsEtcdctl() {
    assumeTrue(!ETCDCTL.isEmpty(), "the step etcdctl of the long run builds etcdctl");
  }

  @AfterEach
  void report() {
    softly.assertAll();
  }

  @ParameterizedTest
  @ValueSource(strings = {"simple", "json", "fields"})
  void keys(String form) {
    same(
        "-w " + form,
        """
        put a 1
        put b 2 --prev-kv
        put b 3 --prev-kv
        put b --ignore-value
        put c -- -5
        put none x --lease=77
        put
        get a
        get none
        get a c
        get a --from-key --limit 2
        get a --from-key --keys-only --order=DESCEND --sort-by=KEY
        get a --prefix --print-value-only
        get a --rev=2 --consistency=s
        get a --rev=999
        --rev 2 get a
        --prefix=true get a
        get a --nonsense
        get
        del b --prev-kv
        del b
        del a --prefix
        compact 3
        compact 3
        --physical=true compaction 4
        compact x
        get a --rev=2
        lock name -- sh -c exit
        lock name false
        nonsense
        """);
    compare(
        "-w " + form + " txn",
        "value(\"c\") = \"-5\"\n\nput d 1\nget d\ndel c\n\n\n",
        UnaryOperator.identity());
    compare("-w " + form + " txn", "mod(\"d\") = \"0\"\n\n\nget d\n\n", UnaryOperator.identity());
  }

  @ParameterizedTest
  @ValueSource(strings = {"simple", "json", "fields"})
  void leases(String form) {
    capture("LEASE", "lease grant 600", "lease (\\w+)");
    same(
        "-w " + form,
        """
        put a 1 --lease LEASE
        lease list
        lease keep-alive --once LEASE
        lease timetolive LEASE --keys
        lease --keys=true timetolive LEASE
        lease revoke LEASE
        lease revoke LEASE
        lease timetolive LEASE
        lease keep-alive --once LEASE
        lease grant 600
        lease grant x
        """);
  }

  @ParameterizedTest
  @ValueSource(strings = {"simple", "json"})
  void accessControl(String form) {
    same(
        "-w " + form,
        """
        user add anna:secret
        user add anna:secret
        user --no-password=true add bob
        role add reader
        role grant-permission reader read a --prefix
        role --prefix=true grant-permission reader write b
        role get reader
        role list
        user grant-role anna reader
        user get anna
        user list
        user revoke-role anna reader
        role revoke-permission reader a --prefix
        user del anna
        user del anna
        user delete bob
        role del reader
        auth status
        """);
  }

  @ParameterizedTest
  @ValueSource(strings = {"-w simple", "-w json", "-w json --hex"})
  void members(String flags) throws IOException {
    try (ServerSocket peer = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      String urls = "--peer-urls=http://127.0.0.1:" + peer.getLocalPort();
      same(flags, "member list\nmember " + urls + " add second --learner");
      capture("SECOND", "member list", "(\\w+), unstarted");
      same(
          flags,
          """
          member update SECOND %s
          member promote SECOND
          member remove SECOND
          member remove SECOND
          member remove zz
          move-leader 1234
          """
              .formatted(urls));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"simple", "json"})
  void maintenance(String form) {
    same(
        "-w " + form,
        """
        put a 1
        endpoint health
        endpoint --cluster health
        alarm list
        compact 2
        defrag
        defrag --cluster
        alarm disarm
        endpoint hashkv --rev=999
        """);
  }

  @Test
  void statusAndHash() {
    same("-w json", "put a 1\nendpoint --cluster status\nendpoint --rev 2 hashkv");
    // Scripts count columns, so ctl keeps those of etcdctl 3.4. Only the first ones agree.
    compare("endpoint status", "", text -> text.replaceAll("(?m)^((?:[^,]*,){3}).*", "$1"));
    compare("endpoint hashkv", "", text -> text.replaceAll("(?m)^([^,]*,[^,\n]*),.*", "$1"));
  }

  @Test
  void snapshots(@TempDir Path directory) throws IOException {
    theirs.values.put("FILE", directory.resolve("theirs").toString());
    ours.values.put("FILE", directory.resolve("ours").toString());
    same("-w simple", "snapshot save FILE\nsnapshot save");
    softly.assertThat(mode(directory.resolve("ours"))).isEqualTo(mode(directory.resolve("theirs")));
  }

  private static String mode(Path file) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
  }

  private void same(String flags, String lines) {
    lines.lines().forEach(line -> compare(flags + " " + line, "", UnaryOperator.identity()));
  }

  private void compare(String line, String input, UnaryOperator<String> part) {
    softly
        .assertThat(part.apply(ours.shown(line, input)))
        .as(line)
        .isEqualTo(part.apply(theirs.shown(line, input)));
  }

  /** Gives a name to what each tool prints, for later command lines. */
  private void capture(String name, String line, String pattern) {
    for (Tool tool : List.of(theirs, ours)) {
      Matcher found =
          Pattern.compile(pattern).matcher(tool.runner.apply("", line.split(" ")).out());
      tool.values.put(name, found.results().findFirst().orElseThrow().group(1));
    }
  }

  private static final class Tool {
    private final BiFunction<String, String[], CommandResult> runner;
    private final Map<String, String> values = new TreeMap<>();

    Tool(BiFunction<String, String[], CommandResult> runner) {
      this.runner = runner;
    }

    /** Returns the exit code and the output, without what depends on the server or the time. */
    String shown(String line, String input) {
      String[] words = line.split(" ");
      for (int i = 0; i < words.length; i++) {
        words[i] = values.getOrDefault(words[i], words[i]);
      }
      CommandResult result = runner.apply(input, words);
      String out = result.out();
      for (Map.Entry<String, String> value : values.entrySet()) {
        out = out.replace(value.getValue(), value.getKey());
      }
      return result.exitCode() + "\n" + sorted(masked(withoutKnownDifferences(out)));
    }

    /** Scripts for earlier releases of ctl rely on the wording of etcdctl 3.4. */
    private static String withoutKnownDifferences(String text) {
      return text.replace("\"response_put\"", "\"ResponsePut\"")
          .replace("\"response_range\"", "\"ResponseRange\"")
          .replace("\"response_delete_range\"", "\"ResponseDeleteRange\"")
          .replace(" added as learner to ", " added to ")
          .replace(",\"downgradeInfo\":{}", "")
          .replaceAll("(?<=])\\. took \\S+|Server version .*\n", "")
          .replaceAll("^null\n$", "[]\n");
    }

    /** Puts the added member last. The order of members depends on their ids. */
    private static String sorted(String text) {
      return text.replaceAll("(second=[^,]+),(m1=[^\"]+)", "$2,$1")
          .replaceAll("(\\{\"ID\"[^}]*\"isLearner\":true}),(\\{\"ID\"[^}]*})", "$2,$1");
    }

    private static String masked(String text) {
      return text.replaceAll("127\\.0\\.0\\.1:\\d+", "ADDRESS")
          .replaceAll("(?<=\":|\" : |:)\\d{15,20}\\b", "DECIMAL")
          .replaceAll(" *\\b[0-9a-f]{12,16}\\b|\\s*SECOND", " HEX")
          .replaceAll("[0-9.]+[mµn]?s\\b", "TIME")
          .replaceAll("(\"(?:TTL|ttl)\" ?: ?)59\\d", "$1600")
          .replaceAll("(\"(?:raftIndex|raftAppliedIndex|dbSize|dbSizeInUse)\":)\\d+", "$1#");
    }
  }
}
