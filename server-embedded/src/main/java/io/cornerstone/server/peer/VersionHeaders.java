package io.cornerstone.server.peer;

import io.cornerstone.server.version.KnownVersions;
import io.cornerstone.server.version.Program;
import io.grpc.Metadata;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;

/** The versions in the headers of a peer call. A missing one is the first version. */
final class VersionHeaders {
  private static final Metadata.Key<String> PROGRAM = PeerHeaders.key("cornerstone-version");
  private static final Metadata.Key<String> CLUSTER =
      PeerHeaders.key("cornerstone-cluster-version");

  private VersionHeaders() {}

  static Metadata of(int program, int cluster) {
    final Metadata headers = new Metadata();
    headers.put(PROGRAM, Integer.toString(program));
    headers.put(CLUSTER, Integer.toString(cluster));
    return headers;
  }

  static int program(Metadata headers) {
    return number(headers.get(PROGRAM));
  }

  static int cluster(Metadata headers) {
    return number(headers.get(CLUSTER));
  }

  /** Returns null if both programs can run the cluster version that the other side knows. */
  static @Nullable Status refusal(Metadata headers, KnownVersions known) {
    if (cluster(headers) > known.program().version()) {
      return Status.FAILED_PRECONDITION.withDescription(
          "the cluster has version %d, but the called member supports only version %d"
              .formatted(cluster(headers), known.program().version()));
    }
    return program(headers) < known.cluster() ? tooOld(program(headers), known.cluster()) : null;
  }

  static Status tooOld(int program, int cluster) {
    return Status.FAILED_PRECONDITION.withDescription(
        "the cluster has version %d, but the caller supports only version %d: run a newer program"
            .formatted(cluster, program));
  }

  private static int number(@Nullable String text) {
    try {
      return text == null ? Program.FIRST : Math.max(Program.FIRST, Integer.parseInt(text));
    } catch (NumberFormatException e) {
      return Program.FIRST;
    }
  }
}
