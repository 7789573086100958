package io.cornerstone.it.instance;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The application of {@link NewAddressesIT}, in which several clients hold a lock each. The first
 * argument is their interval of member sync, and each further one is the endpoint of a client.
 *
 * <p>For each line of its input, it waits until every client has had an answer of the cluster. It
 * then repeats the line, and adds whether each still holds its lock.
 */
final class LockHolders {
  private static final Duration PATIENCE = Duration.ofSeconds(90);

  private record Holder(Coordinator coordinator, CoordinatedHold hold) {
    boolean isHeldAfterAnAnswer() {
      Eventually.holds(
          "an answer",
          PATIENCE,
          () -> coordinator.client().kv().get("k").handle((r, e) -> e == null).join());
      return hold.isHeld();
    }
  }

  private LockHolders() {}

  public static void main(String[] arguments) throws Exception {
    List<Holder> holders = new ArrayList<>();
    for (String endpoint : List.of(arguments).subList(1, arguments.length)) {
      ClientConfig config =
          ClientConfig.fromProperties(
              Map.of("endpoints", endpoint, "member-sync-interval", arguments[0]));
      Coordinator coordinator =
          Coordinator.connect(
              endpoint.contains("https")
                  ? config.withTls(TlsFiles.DEFAULT.withSharedSecret(Pods.SECRET))
                  : config);
      holders.add(
          new Holder(coordinator, coordinator.lock("l" + holders.size()).acquire(PATIENCE)));
    }
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      List<Boolean> held = holders.stream().map(Holder::isHeldAfterAnAnswer).toList();
      System.out.println(line + ": held " + held);
    }
    System.exit(0);
  }
}
