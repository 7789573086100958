package io.cornerstone.it.process;

/** A command that a watch runs for each event, and the expected output. */
final class WatchExec {
  /** Prints the variables that describe the event. */
  static final String ENVIRONMENT = "env | grep ^ETCD_WATCH_ | sort";

  private WatchExec() {}

  /**
   * Returns the output for a put of "1" to "exec" and its deletion. Both events arrive in one
   * response and are printed before the commands run.
   *
   * @param revision revision of the response
   */
  static String printed(long revision) {
    return """
    PUT
    exec
    1
    DELETE
    exec

    ETCD_WATCH_EVENT_TYPE="PUT"
    ETCD_WATCH_KEY="exec"
    ETCD_WATCH_REVISION=%1$d
    ETCD_WATCH_VALUE="1"
    ETCD_WATCH_EVENT_TYPE="DELETE"
    ETCD_WATCH_KEY="exec"
    ETCD_WATCH_REVISION=%1$d
    ETCD_WATCH_VALUE=""
    """
        .formatted(revision);
  }
}
