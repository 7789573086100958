package io.cornerstone.benchmarks.clients;

import io.cornerstone.benchmarks.CornerstoneClient;
import java.util.List;

/** Runs the load of {@link PeerComparison} with our client. */
public final class CornerstonePeer {
  private CornerstonePeer() {}

  /** Runs the load; {@link PeerComparison} passes the arguments. */
  public static void main(String[] arguments) throws InterruptedException {
    PeerLoad.run(endpoint -> new CornerstoneClient(List.of(endpoint)), arguments);
  }
}
