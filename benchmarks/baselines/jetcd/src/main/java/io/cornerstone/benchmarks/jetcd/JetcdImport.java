package io.cornerstone.benchmarks.jetcd;

import io.cornerstone.benchmarks.clients.ImportLoad;

/** Imports keys with jetcd's puts. */
public final class JetcdImport {
  private JetcdImport() {}

  /** Runs the load of {@link io.cornerstone.benchmarks.clients.ImportComparison}. */
  public static void main(String[] arguments) throws InterruptedException {
    ImportLoad.run(JetcdPeer::new, arguments);
  }
}
