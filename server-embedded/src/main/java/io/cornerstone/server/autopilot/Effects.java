package io.cornerstone.server.autopilot;

/** Carries out the decisions of an {@link Autopilot}. No method calls back before it returns. */
public interface Effects {
  /** Stores the state durably before it returns, or throws. */
  void save(InstanceState state);

  /** Sends a report. The answer or the failure goes to {@link Autopilot#answered}. */
  void ask(String url, Report report);

  /** Creates the data of a new member, and then calls {@link Autopilot#created}. */
  void create(long memberId, BootstrapConfig bootstrap);

  /** Runs the member, and starts it again whenever it stops. */
  void run();

  /** Stops the member, if there is one, and deletes its data. */
  void discard();

  /** Tells the operator of a change. */
  void inform(String line);

  /** Tells the operator of a problem that the instances cannot solve. */
  void warn(String line);
}
