package io.cornerstone.cli.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.internal.net.SrvRecord;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ResourceLock(Resources.SYSTEM_PROPERTIES)
class SystemSrvLookupIT {
  private static final String KEY = "java.naming.provider.url";

  @Test
  void recordsComeFromANameServer() throws IOException {
    List<SrvRecord> members =
        List.of(new SrvRecord("a.example.com", 2380, 10, 60), new SrvRecord("localhost", 65535));
    try (FakeDns dns = new FakeDns(Map.of("_etcd-server._tcp.example.com", members))) {
      System.setProperty(KEY, dns.url());
      assertThat(new SystemSrvLookup().find("_etcd-server._tcp.example.com"))
          .containsExactlyInAnyOrderElementsOf(members);
      assertThatThrownBy(() -> new SystemSrvLookup().find("_etcd-server-ssl._tcp.example.com"))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("_etcd-server-ssl._tcp.example.com");
    } finally {
      System.clearProperty(KEY);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "_etcd-server._tcp.example.com, _etcd-server-ssl._tcp.example.com, http",
    "_etcd-server-ssl._tcp.example.com, _etcd-server._tcp.example.com, https"
  })
  void discoveryTellsAFailedLookupFromAMissingName(String present, String other, String scheme)
      throws IOException {
    List<URI> own = List.of(URI.create(scheme + "://localhost:2"));
    SrvDiscovery discovery = new SrvDiscovery(new SystemSrvLookup());
    try (FakeDns dns = new FakeDns(Map.of(present, List.of(new SrvRecord("localhost", 2))))) {
      System.setProperty(KEY, dns.url());
      assertThat(discovery.find("example.com", "", "me", own)).containsOnlyKeys("me");

      dns.fail(other);

      assertThatThrownBy(() -> discovery.find("example.com", "", "me", own))
          .isInstanceOf(IOException.class)
          .hasMessageContainingAll(other, "start again");
    } finally {
      System.clearProperty(KEY);
    }
  }
}
