package io.cornerstone.cli.v2;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.ctl.Ctl;
import io.cornerstone.cli.ctl.run.Console;
import io.cornerstone.client.Client;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code ctl migrate-v2}, within a cluster and from etcd. */
@Timeout(300)
class MigrateV2IT {
  private final EmbeddedServer server = V2Api.start(ServerConfig.DEFAULT);
  private final V2Http http = V2Http.of(server);
  private final Client v3 = http.v3();

  @AfterEach
  void stop() {
    v3.close();
    server.close();
  }

  @Test
  void copiesTheOwnTreeAndFindsDifferences() {
    fill(http);
    assertThat(run(1, "--check")).contains("missing: /_hidden/k", "303 differ");
    assertThat(run(0)).contains("303 keys read, 303 written", "checked: 303 keys, 0 differ");
    assertCopied("");

    v3.kv().put("/many/7", "changed").join();
    assertThat(run(1)).contains(" 0 written", "different: /many/7");
    assertThat(run(0, "--overwrite")).contains(" 1 written");
    assertCopied("");
  }

  @Test
  void copiesFromEtcd(@TempDir Path dir) throws IOException {
    try (EtcdWithV2 etcd = new EtcdWithV2(dir, "old")) {
      fill(etcd.ready());
      assertThat(run(0, "--from=" + etcd.ready().url(), "--prefix=old/", "/", "/_hidden"))
          .contains("checked: 303 keys, 0 differ");
      assertCopied("old");
    }
  }

  @Test
  void reportsMistakes() {
    assertThat(run(1)).contains("there is no v2 data at /");
    http.ok("PUT /k value=x");
    assertThat(run(1, "--prefix=/_etcd/v2")).contains("is reserved");
    assertThat(run(128, "--from=nowhere")).contains("must be an http or https URL");
    assertThat(run(1, "--from=" + http.url() + "/wrong")).contains("not a response of the v2 API");
    assertThat(run(1, "--from=https://127.0.0.1:1", "--from-cacert=missing.pem"))
        .contains("missing.pem");
  }

  @Test
  void aMistypedPathChangesNothing() {
    http.ok("PUT /k value=old");
    v3.kv().put("/k", "new").join();
    v3.kv().put("/mistyped/k", "kept").join();

    assertThat(run(1, "--overwrite", "/k", "/mistyped")).contains("no v2 data at /mistyped");

    assertThat(get("/k").value().utf8()).isEqualTo("new");
    assertThat(get("/mistyped/k").value().utf8()).isEqualTo("kept");
  }

  private static void fill(V2Http source) {
    V2Http.inParallel(300, i -> source.ok("PUT /many/" + i + " value=" + i));
    source.ok("PUT /_hidden/k value=hidden");
    source.ok("PUT /a%20+%3F%C3%A4/k value=%C3%B6");
    source.ok("PUT /session dir=true&ttl=5000");
    source.ok("PUT /session/k ttl=9000");
  }

  private void assertCopied(String prefix) {
    assertThat(get(prefix + "/many/7").value().utf8()).isEqualTo("7");
    assertThat(get(prefix + "/_hidden/k").lease()).isEqualTo(LeaseId.NONE);
    assertThat(get(prefix + "/a +?ä/k").value().utf8()).isEqualTo("ö");
    assertThat(
            v3.leases().timeToLive(get(prefix + "/session/k").lease()).join().granted().toSeconds())
        .isBetween(4600L, 5000L);
  }

  private KeyValue get(String key) {
    return v3.kv().get(key).join().first().orElseThrow();
  }

  private String run(int exitCode, String... options) {
    List<String> arguments = new ArrayList<>(List.of("migrate-v2", "--endpoints=" + http.url()));
    arguments.addAll(List.of(options));
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(output, true, UTF_8);
    int actual = Ctl.run(arguments, Console.of(InputStream.nullInputStream(), out, out, Map.of()));
    assertThat(actual).as("%s", output).isEqualTo(exitCode);
    return output.toString(UTF_8);
  }
}
