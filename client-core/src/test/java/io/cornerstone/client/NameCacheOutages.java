package io.cornerstone.client;

import io.cornerstone.client.fake.Eventually;
import io.cornerstone.client.fake.FakeDns;
import io.cornerstone.client.fake.FakeEtcd;
import java.security.Security;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The program of {@link NameCacheHintIT}. It needs a JVM of its own, whose hosts file knows {@code
 * member.test}. For each kind of outage, it prints how often the log names the DNS cache.
 */
final class NameCacheOutages {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final String NAME = "http://member.test:";

  private NameCacheOutages() {}

  public static void main(String[] arguments) {
    print("name", member -> stopAfterACall(member, NAME));
    print("dns form", member -> stopAfterACall(member, "dns:///member.test:"));
    print("dns form after member sync", NameCacheOutages::stopAfterMemberSync);
    print("address", member -> stopAfterACall(member, "http://127.0.0.1:"));
    print("address in the dns form", member -> stopAfterACall(member, "dns:///127.0.0.1:"));
    print("localhost", member -> stopAfterACall(member, "http://localhost:"));
    try (FakeDns dns = new FakeDns()) {
      dns.host("member.test", "127.0.0.1");
      String endpoint = "dns://" + dns.address() + "/member.test:";
      print("own name server", member -> stopAfterACall(member, endpoint));
    }
    print("never worked", NameCacheOutages::stopBeforeACall);
    print("another is healthy", NameCacheOutages::stopOneOfTwo);
    System.setProperty("sun.net.inetaddr.ttl", "1");
    print("flag", member -> stopAfterACall(member, NAME));
    System.clearProperty("sun.net.inetaddr.ttl");
    Security.setProperty("networkaddress.cache.ttl", "1");
    print("security property", member -> stopAfterACall(member, NAME));
  }

  private static void print(String row, Consumer<FakeEtcd> outage) {
    try (FakeEtcd member = new FakeEtcd()) {
      List<String> hints =
          CapturedLog.of(() -> outage.accept(member))
              .lines()
              .filter(line -> line.contains("DNS cache"))
              .toList();
      System.out.println("row " + row + ": " + hints.size());
      hints.forEach(System.out::println);
    }
  }

  private static void stopAfterACall(FakeEtcd member, String endpointUpToPort) {
    try (Client client = Client.connect(endpointUpToPort + member.port())) {
      client.kv().withTimeout(PATIENCE).get("k").join();
      member.close();
      callUntilRefusedRepeatedly(client);
    }
  }

  /** The client replaces its endpoint by the advertised address, and returns to it later. */
  private static void stopAfterMemberSync(FakeEtcd member) {
    try (FakeEtcd advertised = new FakeEtcd()) {
      member.members = List.of(advertised.endpoint());
      advertised.members = member.members;
      String configured = "127.0.0.1:" + member.port();
      ClientConfig config =
          ClientConfig.DEFAULT
              .withEndpoints(List.of("dns:///member.test:" + member.port()))
              .withCallTimeout(Duration.ofSeconds(1))
              .withMemberSyncInterval(Duration.ofSeconds(1));
      try (Client client = Client.connect(config)) {
        client.kv().withTimeout(PATIENCE).get("k").join();
        Eventually.holds(() -> !first(client).address().endsWith(configured));
        member.close();
        advertised.close();
        Eventually.holds(() -> first(client).address().endsWith(configured));
        callUntilRefusedRepeatedly(client);
      }
    }
  }

  private static void stopBeforeACall(FakeEtcd member) {
    String endpoint = NAME + member.port();
    member.close();
    try (Client client = Client.connect(endpoint)) {
      callUntilRefusedRepeatedly(client);
    }
  }

  private static void stopOneOfTwo(FakeEtcd member) {
    try (FakeEtcd other = new FakeEtcd();
        Client client =
            Client.connect(
                ClientConfig.DEFAULT
                    .withConnectTimeout(PATIENCE)
                    .withEndpoints(List.of(NAME + member.port(), NAME + other.port())))) {
      Runnable call = () -> client.kv().withTimeout(PATIENCE).get("k").join();
      repeat(call, () -> member.gets.get() > 0 && other.gets.get() > 0);
      member.close();
      repeat(call, () -> isRefusedRepeatedly(client));
    }
  }

  private static void callUntilRefusedRepeatedly(Client client) {
    repeat(
        () -> client.kv().withTimeout(Duration.ofMillis(200)).get("k").handle((r, e) -> r).join(),
        () -> isRefusedRepeatedly(client));
  }

  private static void repeat(Runnable call, BooleanSupplier isDone) {
    Eventually.holds(() -> {
      call.run();
      return isDone.getAsBoolean();
    });
  }

  private static boolean isRefusedRepeatedly(Client client) {
    Diagnosis.Endpoint endpoint = first(client);
    return endpoint.failures() >= 3 && endpoint.lastFailure().orElse("").contains("refused");
  }

  private static Diagnosis.Endpoint first(Client client) {
    return client.diagnose().join().endpoints().get(0);
  }
}
