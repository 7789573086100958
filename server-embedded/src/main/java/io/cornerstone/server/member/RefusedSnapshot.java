package io.cornerstone.server.member;

import com.google.protobuf.ByteString;
import io.cornerstone.server.snapshot.IncomingSnapshot;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/** Fails a transfer without storing any of it. The leader sends the snapshot again. */
record RefusedSnapshot(String reason) implements IncomingSnapshot {
  @Override
  public CompletableFuture<Long> chunk(ByteString data) {
    return CompletableFuture.failedFuture(new IOException(reason));
  }

  @Override
  public CompletableFuture<Void> finish(ByteString digest) {
    return CompletableFuture.failedFuture(new IOException(reason));
  }

  @Override
  public void abort() {}
}
