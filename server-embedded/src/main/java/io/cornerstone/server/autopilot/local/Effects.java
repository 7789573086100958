package io.cornerstone.server.autopilot.local;

import io.cornerstone.server.autopilot.report.Report;
import io.cornerstone.server.autopilot.state.BootstrapConfig;
import io.cornerstone.server.autopilot.state.InstanceState;
import io.cornerstone.server.autopilot.state.Lineage;
import io.cornerstone.server.autopilot.state.Origin;
import java.util.Optional;

/**
 * Carries out the decisions of an {@link io.cornerstone.server.autopilot.Autopilot}. No method
 * calls back before it returns.
 */
public interface Effects {
  /** Stores the state durably before it returns, or throws. */
  void save(InstanceState state);

  /**
   * Sends a report. The answer or the failure goes to {@link
   * io.cornerstone.server.autopilot.Autopilot#answered}.
   */
  void ask(String url, Report report);

  /** Returns what a cluster that is founded now starts from; empty if that is not known yet. */
  Optional<Origin> origin();

  /**
   * Creates the data of a new member, stores the state, and then calls {@link
   * io.cornerstone.server.autopilot.Autopilot#created}. Does not wait for the disk.
   */
  void create(InstanceState member, BootstrapConfig bootstrap);

  /** Runs the member, and starts it again whenever it stops. This undoes a {@link #stop}. */
  void run();

  /**
   * Stops the member at once if there is one, and stores the reason for {@link
   * io.cornerstone.server.autopilot.state.Stored#stop}. The data stays. Does not wait for the disk.
   */
  void stop(InstanceState state, String reason);

  /**
   * Stores the lineage of a cluster for {@link
   * io.cornerstone.server.autopilot.state.Stored#lineage}. Does not wait for the disk.
   */
  void saveLineage(long clusterId, Lineage lineage);

  /** Returns whether the data of the member ends with this process. */
  boolean isDataTemporary();

  /** Returns the time of the wall clock. */
  long wallMillis();

  /**
   * Stops the member if there is one, stores the state, and then deletes the member's data or sets
   * it aside. Does not wait for the disk, which may hang. All that ends before a later {@link
   * #create} begins.
   */
  void discard(InstanceState next, boolean keepsData);

  /**
   * Stops the member, makes it the only one, raises its revision, and runs it again. Then calls
   * {@link io.cornerstone.server.autopilot.Autopilot#recovered}.
   */
  void recover(long memberId);

  /**
   * Reports the end of the request that {@link io.cornerstone.server.autopilot.Autopilot#recover}
   * has made.
   */
  void recoveryEnded(RecoveryResult result);

  /** Tells the operator of a change. */
  void inform(String line);

  /** Tells the operator of a problem that the instances cannot solve. */
  void warn(String line);

  /** Returns what to append to a problem, if the host knows why an address may be silent. */
  default String silenceHint() {
    return "";
  }
}
