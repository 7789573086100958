package io.cornerstone.server.instance;

import io.cornerstone.server.autopilot.discovery.Seeds;
import io.cornerstone.server.autopilot.local.InstanceStatus;
import io.cornerstone.server.autopilot.report.Report;
import io.cornerstone.server.env.SettingNames;
import io.cornerstone.server.member.RunningMember;
import io.cornerstone.server.peer.PeerIdentity;
import io.cornerstone.server.peer.PeerNetwork;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** What a {@link AutopilotLoop} needs of its process: the network, and a way to run a member. */
public interface Host {
  /** A started member. */
  interface Hosted {
    RunningMember member();

    /** Whether it serves clients. Any thread. */
    boolean isServing();

    /** Completes when it has stopped; exceptionally if it failed. */
    CompletableFuture<Void> stopped();

    /** Stops it in order. Blocks. Idempotent. */
    void close();

    /** Stops it like a crash. Blocks. Idempotent. */
    void kill();
  }

  /** The called process has another secret, or one side refuses the certificate of the other. */
  final class OtherSecretException extends IOException {
    private static final long serialVersionUID = 1;

    public OtherSecretException(String url) {
      super(url + " has another secret or certificate");
    }
  }

  /** The machine has refused the connection, so no process listens on the port. */
  final class PortRefusedException extends IOException {
    private static final long serialVersionUID = 1;

    public PortRefusedException(String url) {
      super(url + " refuses connections");
    }
  }

  /** Resolves the configured addresses. May block. */
  Seeds resolve() throws IOException;

  /**
   * Calls another instance. The future fails if there is no answer in time, or with {@link
   * OtherSecretException} or {@link PortRefusedException}.
   *
   * @param onPulse runs on any thread, for each pulse that comes before the answer
   */
  CompletableFuture<Report> ask(String url, Report report, Duration timeout, Runnable onPulse);

  /**
   * Starts the member whose data is in the directory. Blocks.
   *
   * @param network gives the network that the member must use instead of the second argument
   */
  Hosted start(BiFunction<PeerIdentity, PeerNetwork, PeerNetwork> network) throws IOException;

  /** The instance goes on without a member: it has none, or that one has stopped. May block. */
  void vacated();

  /** The only voter has lost its temporary data, so the instance must stop. Must not block. */
  void lostOnlyCopy(Throwable cause);

  /** Must not block. */
  void changed(InstanceStatus status);

  /** Returns the names of the settings in messages. */
  default SettingNames settingNames() {
    return setting -> "--" + setting.flag();
  }
}
