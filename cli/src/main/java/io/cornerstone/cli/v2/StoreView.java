package io.cornerstone.cli.v2;

import com.google.protobuf.ByteString;
import io.cornerstone.cli.v2.tree.Keys;
import io.cornerstone.cli.v2.tree.Layout;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.KeyValue;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.member.MemberApi;
import io.cornerstone.server.refusal.RefusedException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The keys of this member at one revision. Reads block, and are not subject to access control: the
 * caller checks the permissions afterwards.
 */
final class StoreView implements Keys {
  private static final int ATTEMPTS_MAX = 16;

  /** A safety limit; calls to the member time out much earlier. */
  private static final long WAIT_SECONDS_MAX = 120;

  private final MemberApi member;
  private final long revision;

  private StoreView(MemberApi member) {
    this.member = member;
    this.revision = member.currentRevision();
  }

  /** Runs a computation at the current revision, and again if that revision is compacted. */
  static <T> T read(MemberApi member, Function<StoreView, T> computation) {
    for (int attempt = 1; ; attempt++) {
      try {
        return computation.apply(new StoreView(member));
      } catch (RefusedException e) {
        if (e.error() != EtcdError.COMPACTED || attempt == ATTEMPTS_MAX) {
          throw e;
        }
      }
    }
  }

  /** Waits for a call of the member, and throws its failure unwrapped. */
  static <T> T await(CompletableFuture<T> call) {
    try {
      return call.get(WAIT_SECONDS_MAX, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    } catch (TimeoutException e) {
      throw new RefusedException(EtcdError.TIMEOUT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RefusedException(EtcdError.STOPPED);
    }
  }

  @Override
  public byte @Nullable [] get(String key) {
    List<KeyValue> found = run(from(key));
    if (found.isEmpty()) {
      return null;
    }
    byte[] value = found.get(0).getValue().toByteArray();
    // If a v3 client has overwritten the index, all members continue above any that was used.
    return key.equals(Layout.INDEX)
        ? Layout.indexOrElse(value, found.get(0).getModRevision() * WriteLoop.BATCH_WRITES_MAX)
        : value;
  }

  @Override
  public List<String> list(String prefix, String after, int limit) {
    return entries(prefix, after, limit).stream().map(kv -> kv.getKey().toStringUtf8()).toList();
  }

  /**
   * Like {@link #list}, with the revisions of the keys. Skips keys that are not UTF-8: only v3
   * clients write them, and their text would name another key.
   */
  List<KeyValue> entries(String prefix, String after, int limit) {
    RangeRequest.Builder request =
        from(after + '\0')
            .setRangeEnd(ByteString.copyFromUtf8(Layout.end(prefix)))
            .setLimit(limit)
            .setKeysOnly(true);
    List<KeyValue> found = new ArrayList<>();
    while (true) {
      List<KeyValue> page = run(request);
      page.stream().filter(kv -> kv.getKey().isValidUtf8()).forEach(found::add);
      if (page.size() < limit || found.size() >= limit) {
        return found.subList(0, Math.min(limit, found.size()));
      }
      request.setKey(page.get(limit - 1).getKey().concat(ByteString.copyFromUtf8("\0")));
    }
  }

  /** Returns the revision at which a key was created; 0 if it does not exist. */
  long createRevision(String key) {
    List<KeyValue> found = run(from(key));
    return found.isEmpty() ? 0 : found.get(0).getCreateRevision();
  }

  /** Returns the revision of the last change of a key; 0 if it does not exist. */
  long modRevision(String key) {
    List<KeyValue> found = run(from(key).setKeysOnly(true));
    return found.isEmpty() ? 0 : found.get(0).getModRevision();
  }

  private RangeRequest.Builder from(String key) {
    return RangeRequest.newBuilder()
        .setKey(ByteString.copyFromUtf8(key))
        .setRevision(revision)
        .setSerializable(true);
  }

  private List<KeyValue> run(RangeRequest.Builder request) {
    return await(member.page(request.build(), Identity.SERVER)).kvs();
  }
}
