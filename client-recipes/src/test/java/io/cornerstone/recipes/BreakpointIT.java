package io.cornerstone.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.ListeningConnector;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.event.VMDisconnectEvent;
import com.sun.jdi.request.ClassPrepareRequest;
import com.sun.jdi.request.EventRequest;
import com.sun.jdi.request.EventRequestManager;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Op;
import io.cornerstone.testkit.cluster.Backend;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.cornerstone.testkit.cluster.TestMember;
import io.cornerstone.testkit.fault.Fault;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A debugger suspends a JVM with a test cluster, as an IDE does at a breakpoint. */
@Tag("long")
class BreakpointIT {
  private static final Duration WAIT = Duration.ofSeconds(30);
  private static final TestClusterConfig IN_JVM =
      TestClusterConfig.DEFAULT.withBackend(new Backend.InJvm());

  /** The test that is debugged. Its arguments are the numbers of members and of stops. */
  static final class Debugged {
    private Debugged() {}

    public static void main(String[] arguments) throws Exception {
      TestClusterConfig config =
          IN_JVM.withMembers(Integer.parseInt(arguments[0])).withLinkFaults();
      try (TestCluster cluster = TestCluster.start(config);
          Client client = cluster.newClient();
          Coordinator coordinator = Coordinator.of(client)) {
        CoordinatedLock lock = coordinator.lock("account");
        int stops = Integer.parseInt(arguments[1]);
        try (Client local = cluster.member(0).server().newClient(ClientConfig.DEFAULT);
            Coordinator inside = Coordinator.of(local)) {
          inside
              .lock("other")
              .run(WAIT, other -> lock.run(WAIT, hold -> stopAndWrite(hold, stops)));
        }

        assertThatThrownBy(() -> lock.run(WAIT, hold -> awaitExpiry(cluster)))
            .isInstanceOf(HoldLostException.class);
        cluster.restartAll();
        LeaseId lease = client.leases().grant(Duration.ofSeconds(2)).join().id();
        cluster.await(
            "an unused lease to expire",
            () -> client.leases().timeToLive(lease).join().remaining().isEmpty());
      }
    }

    private static void stopAndWrite(CoordinatedHold hold, int stops) throws InterruptedException {
      for (int i = 0; i < stops; i++) {
        breakpoint();
        assertThat(hold.isHeld()).isTrue();
      }
      Thread.sleep(2_000); // The members look for expired leases meanwhile.
      hold.write(Op.put("balance", "1"));
    }

    private static void awaitExpiry(TestCluster cluster) throws InterruptedException {
      for (TestMember member : cluster.members()) {
        Fault _ = cluster.faults().clients(member).cut();
      }
      Thread.sleep(WAIT.toMillis());
    }

    private static void breakpoint() {}
  }

  /** Has a test cluster, but takes its lock on the server at the endpoint in its argument. */
  static final class OnAnotherServer {
    private OnAnotherServer() {}

    public static void main(String[] arguments) throws Exception {
      try (TestCluster _ = TestCluster.start(IN_JVM);
          Client client = Client.connect(ClientConfig.DEFAULT.withEndpoints(List.of(arguments)));
          Coordinator coordinator = Coordinator.of(client)) {
        AtomicBoolean seemsHeld = new AtomicBoolean();
        CoordinatedLock lock = coordinator.lock("account");

        assertThatThrownBy(() ->
                lock.run(
                    WAIT,
                    hold -> {
                      Debugged.breakpoint();
                      seemsHeld.set(hold.isHeld());
                    }))
            .isInstanceOf(HoldLostException.class);

        assertThat(seemsHeld).isFalse();
      }
    }
  }

  @ParameterizedTest(name = "{0} members, {1} stops of {2} ms")
  @CsvSource({"1, 1, 15000", "3, 1, 120000", "1, 40, 400"})
  @Timeout(value = 5, unit = TimeUnit.MINUTES)
  void theLockSurvivesAndStillExpires(int members, int stops, long millis, @TempDir Path directory)
      throws Exception {
    assertThat(stopsOf(Debugged.class, millis, directory, "" + members, "" + stops))
        .isEqualTo(stops);
  }

  @Test
  @Timeout(value = 5, unit = TimeUnit.MINUTES)
  void aClientOfAnotherServerKnowsOfItsLoss(@TempDir Path directory) throws Exception {
    try (TestCluster outside = TestCluster.start(IN_JVM)) {
      assertThat(stopsOf(OnAnotherServer.class, 15_000, directory, outside.endpoints().get(0)))
          .isOne();
    }
  }

  /** Debugs a program, which must succeed, and returns how often it has stopped. */
  private static int stopsOf(Class<?> program, long millis, Path directory, String... arguments)
      throws Exception {
    ListeningConnector connector =
        Bootstrap.virtualMachineManager().listeningConnectors().stream()
            .filter(one -> one.transport().name().equals("dt_socket"))
            .findFirst()
            .orElseThrow();
    Map<String, Connector.Argument> settings = connector.defaultArguments();
    Objects.requireNonNull(settings.get("localAddress")).setValue("127.0.0.1");
    Objects.requireNonNull(settings.get("timeout")).setValue("60000");
    String address = connector.startListening(settings);
    Path output = directory.resolve("output");
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-agentlib:jdwp=transport=dt_socket,address=" + address,
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                program.getName()));
    command.addAll(List.of(arguments));
    Process child =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      int seen = debug(connector.accept(settings), millis);

      assertThat(child.waitFor()).as(Files.readString(output)).isZero();
      return seen;
    } finally {
      child.destroyForcibly();
      connector.stopListening(settings);
    }
  }

  /** Suspends all threads at each call of {@code breakpoint}, and returns how often. */
  private static int debug(VirtualMachine jvm, long millis) throws InterruptedException {
    EventRequestManager requests = jvm.eventRequestManager();
    ClassPrepareRequest loading = requests.createClassPrepareRequest();
    loading.addClassFilter(Debugged.class.getName());
    loading.enable();
    int stops = 0;
    while (true) {
      EventSet events = jvm.eventQueue().remove();
      for (Event event : events) {
        if (event instanceof ClassPrepareEvent loaded) {
          requests
              .createBreakpointRequest(
                  loaded.referenceType().methodsByName("breakpoint").get(0).location())
              .enable();
        } else if (event instanceof BreakpointEvent) {
          stops++;
          Thread.sleep(millis);
        } else if (event instanceof VMDisconnectEvent) {
          return stops;
        }
      }
      if (events.suspendPolicy() != EventRequest.SUSPEND_NONE) {
        events.resume();
      }
    }
  }
}
