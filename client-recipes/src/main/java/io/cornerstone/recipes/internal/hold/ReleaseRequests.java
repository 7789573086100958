package io.cornerstone.recipes.internal.hold;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.TimeLimits;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.ReleaseRequest;
import io.cornerstone.recipes.internal.ephemeral.Contenders;
import io.cornerstone.recipes.internal.layout.KeyParts;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.internal.watch.RangeFollower;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Requests to release a hold. The request for the holder with the key {@code a/<suffix>} is the key
 * {@code a!release/<suffix>}, attached to the session of the requesting process. It is not under
 * {@code a/}, because etcd's own lock would wait for it there. The marker of a forced release is
 * the key {@code a!force/<suffix>}; see {@link ReleaseRequester}.
 */
public final class ReleaseRequests {
  private static final Log LOG = Log.of(ReleaseRequests.class);

  private ReleaseRequests() {}

  public static Bytes requestKey(Bytes holder) {
    return keyBeside(holder, KeyParts.RELEASE);
  }

  public static Bytes markerKey(Bytes holder) {
    return keyBeside(holder, KeyParts.FORCE);
  }

  /** Whether a read of the marker has found one for this holder, and not for an earlier one. */
  static boolean isMarked(GetResult marker, long fencingToken) {
    return marker.kvs().stream().anyMatch(kv -> kv.modRevision() > fencingToken);
  }

  private static Bytes keyBeside(Bytes holder, String infix) {
    String key = holder.utf8();
    int slash = key.lastIndexOf('/');
    return Bytes.of(key.substring(0, slash) + infix + key.substring(slash + 1));
  }

  static Bytes encode(ReleaseRequest request) {
    return Bytes.of(TimeLimits.millis(request.grace()) + " " + request.reason());
  }

  /** Empty for a value that is no request. */
  public static Optional<ReleaseRequest> decode(Bytes value) {
    String[] parts = value.utf8().split(" ", 2);
    try {
      return Optional.of(new ReleaseRequest(parts[1], Duration.ofMillis(Long.parseLong(parts[0]))));
    } catch (NumberFormatException | ArrayIndexOutOfBoundsException e) {
      LOG.warn("ignoring a release request in an unknown format: {}", value);
      return Optional.empty();
    }
  }

  /**
   * Calls a listener on the callback executor with each request to a holder.
   *
   * @param holder its key
   * @param fencingToken the create revision of the key: the session may have used the name before,
   *     and a request to that earlier holder may still exist
   */
  static Registration follow(
      Client client, Bytes holder, long fencingToken, Consumer<? super ReleaseRequest> listener) {
    return RangeFollower.start(
        client,
        KeyRange.single(requestKey(holder)),
        new RangeFollower.Listener() {
          private long reported = fencingToken; // The revision of the last request.

          @Override
          public void onKeys(Map<Bytes, KeyValue> keys) {
            for (KeyValue kv : keys.values()) {
              if (kv.modRevision() > reported) {
                reported = kv.modRevision();
                decode(kv.value()).ifPresent(this::notifyListener);
              }
            }
          }

          private void notifyListener(ReleaseRequest request) {
            try {
              listener.accept(request);
            } catch (Throwable e) {
              LOG.error("a listener for release requests threw: {}", holder, e);
            }
          }

          @Override
          public void onEnded(EtcdException cause) {
            if (cause.code() != StatusCode.CANCELLED) { // Else the client is closed.
              LOG.warn("release requests are no longer followed: {}", holder, cause);
            }
          }
        });
  }

  /** As {@link #send}, to a holder that was read before. Has no effect on its successors. */
  public static CompletableFuture<Boolean> sendTo(
      Session session, KeyValue holder, ReleaseRequest request) {
    Arguments.requirePositive(request.grace(), "grace");
    CompletableFuture<Boolean> released = new ParkingFuture<>();
    new ReleaseRequester(session, holder, request, released).start();
    return released;
  }

  /**
   * Asks the present holder of a name to release it, and takes it away if it does not do so in
   * time. Has no effect if there is no holder. Transient failures are retried as long as the
   * session lives.
   *
   * <p>Cancelling the returned future withdraws the request, unless the holder has seen the marker.
   *
   * @param prefix the name and a slash
   * @return whether the name was released, rather than taken away
   */
  public static CompletableFuture<Boolean> send(
      Session session, Bytes prefix, ReleaseRequest request) {
    Arguments.requirePositive(request.grace(), "grace");
    CompletableFuture<Boolean> released = new ParkingFuture<>();
    var _ =
        Retry.untilAnswered(
                session.client(),
                () -> Contenders.read(session.client(), prefix, kv -> kv),
                failure -> released.isDone() || session.state().isFinal())
            .whenComplete((contenders, failure) -> {
              if (failure != null) {
                released.completeExceptionally(failure);
              } else if (contenders.isEmpty()) {
                released.complete(true);
              } else if (!released.isDone()) {
                new ReleaseRequester(session, contenders.get(0), request, released).start();
              }
            });
    return released;
  }
}
