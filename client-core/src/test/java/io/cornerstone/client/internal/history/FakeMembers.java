package io.cornerstone.client.internal.history;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.protocol.wire.StatusResponse;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Members whose state the test sets. A request sees it when it is sent, and is answered later. */
final class FakeMembers implements Members {
  /** What each endpoint answers; null for nothing. */
  final Map<String, @Nullable ResponseHeader> headers = new TreeMap<>();

  Set<String> excluded = Set.of();
  long raftIndex;
  int requests;
  private final Queue<Runnable> answers = new ArrayDeque<>();

  static ResponseHeader header(long clusterId, long revision) {
    return ResponseHeader.newBuilder().setClusterId(clusterId).setRevision(revision).build();
  }

  /** Answers all requests, including those that the answers cause. */
  void answer() {
    while (!answers.isEmpty()) {
      answers.remove().run();
    }
  }

  @Override
  public List<String> endpoints() {
    return List.copyOf(headers.keySet());
  }

  @Override
  public void exclude(Set<String> endpoints) {
    excluded = endpoints;
  }

  @Override
  public void read(@Nullable String endpoint, ByteString key, Answer<ResponseHeader> then) {
    requests++;
    ResponseHeader header = headers.get(endpoint == null ? endpoints().get(0) : endpoint);
    answers.add(() -> then.accept(header));
  }

  @Override
  public void status(String endpoint, Answer<StatusResponse> then) {
    requests++;
    ResponseHeader header = headers.get(endpoint);
    StatusResponse status =
        header == null
            ? null
            : StatusResponse.newBuilder().setHeader(header).setRaftIndex(raftIndex).build();
    answers.add(() -> then.accept(status));
  }
}
