package io.cornerstone.server.rpc;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.SnapshotResponse;
import io.cornerstone.server.backup.SnapshotContent;
import io.cornerstone.server.member.MemberApi;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.rpc.call.Statuses;
import io.grpc.stub.ServerCallStreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Streams a snapshot file to a client in small blobs, followed by its SHA-256.
 *
 * <p>Pieces of the file are generated on the member's reader threads, and the next one only when
 * the client is ready. A slow client therefore occupies no thread and only the memory of one piece.
 * It does hold a view of the store, whose files are kept until the call ends.
 *
 * <p>Only one turn runs at a time: the thread that sets {@code isTurn} owns all other fields.
 */
final class SnapshotStream {
  private static final int BLOB_BYTES = 32 << 10;

  private final MemberApi member;
  private final ServerCallStreamObserver<SnapshotResponse> client;
  private final MessageDigest digest = sha256();
  private final AtomicBoolean isTurn = new AtomicBoolean(true);
  private volatile boolean isCancelled;
  private Engine.@Nullable View view;
  private @Nullable SnapshotContent content;
  private boolean isMeasured;
  private long remaining;

  private SnapshotStream(MemberApi member, ServerCallStreamObserver<SnapshotResponse> client) {
    this.member = member;
    this.client = client;
  }

  /** Starts the stream. Must be called before the service method returns. */
  static void open(MemberApi member, ServerCallStreamObserver<SnapshotResponse> client) {
    SnapshotStream stream = new SnapshotStream(member, client);
    client.setOnReadyHandler(stream::wake);
    client.setOnCancelHandler(stream::cancel);
    client.setOnCloseHandler(stream::cancel); // Interceptors may end the call, too.
    member.view().whenComplete(stream::begin);
  }

  private void begin(Engine.@Nullable View taken, @Nullable Throwable failure) {
    if (taken == null || failure != null) {
      client.onError(
          Statuses.of(failure == null ? new IllegalStateException("no view") : failure)
              .asRuntimeException());
      return;
    }
    view = taken;
    content = new SnapshotContent(taken);
    turn();
  }

  private void cancel() {
    isCancelled = true;
    wake();
  }

  private void wake() {
    if (isTurn.compareAndSet(false, true)) {
      turn();
    }
  }

  /** Runs the next step, or releases the turn if the client is not ready. */
  private void turn() {
    if (isCancelled) {
      close();
    } else if (!isMeasured || client.isReady()) {
      member.read(false, this::piece).whenComplete(this::made);
    } else {
      isTurn.set(false);
      if (isCancelled || client.isReady()) { // The state changed while the turn was still taken.
        wake();
      }
    }
  }

  /**
   * Returns the next piece of the file. Empty at the end of the file and while the file is being
   * measured.
   */
  private ByteString piece() {
    SnapshotContent open = content;
    if (open == null) {
      return ByteString.EMPTY;
    }
    try {
      return isMeasured || !open.measure() ? firstOrNext(open) : ByteString.EMPTY;
    } catch (IOException e) {
      throw new UncheckedIOException("failed to read the store for a snapshot", e);
    }
  }

  private ByteString firstOrNext(SnapshotContent open) throws IOException {
    if (!isMeasured) {
      isMeasured = true;
      remaining = open.sizeBytes();
    }
    return open.next();
  }

  private void made(@Nullable ByteString piece, @Nullable Throwable failure) {
    if (piece == null || failure != null) {
      close();
      client.onError(
          Statuses.of(failure == null ? new IllegalStateException("no piece") : failure)
              .asRuntimeException());
      return;
    }
    if (!isMeasured || !piece.isEmpty()) {
      send(piece);
      turn();
      return;
    }
    close();
    // The remaining bytes are 0 now, since they do not include the digest.
    client.onNext(response(ByteString.copyFrom(digest.digest())));
    client.onCompleted();
  }

  private void send(ByteString piece) {
    for (int from = 0; from < piece.size(); from += BLOB_BYTES) {
      ByteString blob = piece.substring(from, Math.min(piece.size(), from + BLOB_BYTES));
      blob.asReadOnlyByteBufferList().forEach(digest::update);
      remaining -= blob.size();
      client.onNext(response(blob));
    }
  }

  private SnapshotResponse response(ByteString blob) {
    return SnapshotResponse.newBuilder()
        .setRemainingBytes(remaining)
        .setBlob(blob)
        .setVersion(ServerVersion.STORAGE)
        .build();
  }

  /** Releases the view. The turn is not released afterwards. */
  private void close() {
    Engine.View held = view;
    view = null;
    content = null;
    if (held != null) {
      held.close();
    }
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }
}
