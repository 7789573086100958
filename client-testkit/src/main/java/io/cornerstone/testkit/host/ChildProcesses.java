package io.cornerstone.testkit.host;

import io.cornerstone.testkit.seam.ExitOrder;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

/** Running processes that must not outlive this JVM. */
public final class ChildProcesses {
  /** The processes that this JVM has started; kills them when it exits. */
  public static final ChildProcesses OF_JVM = new ChildProcesses();

  static {
    ExitOrder.OF_JVM.stopAtExit(OF_JVM::killAll);
  }

  private final Set<Process> live = new HashSet<>();
  private boolean isExiting;

  /**
   * Starts a process.
   *
   * @throws IOException if it cannot be started
   * @throws IllegalStateException if the JVM is exiting: tests still run then
   */
  public synchronized Process start(ProcessBuilder builder) throws IOException {
    if (isExiting) {
      throw new IllegalStateException("no process is started while the JVM exits");
    }
    Process process = builder.start();
    live.add(process);
    return process;
  }

  public synchronized void remove(Process process) {
    live.remove(process);
  }

  synchronized void killAll() {
    isExiting = true;
    live.forEach(Process::destroyForcibly);
  }
}
