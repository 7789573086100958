package io.cornerstone.recipes.internal.operator;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.ReleaseRequest;
import io.cornerstone.recipes.internal.hold.ReleaseRequests;
import io.cornerstone.recipes.session.Session;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** An operator's requests to release a hold. {@link ReleaseRequests} describes them. */
public final class Releases {
  private Releases() {}

  public static Bytes requestKey(Bytes holder) {
    return ReleaseRequests.requestKey(holder);
  }

  public static Bytes markerKey(Bytes holder) {
    return ReleaseRequests.markerKey(holder);
  }

  /** Empty for a value that is no request. */
  public static Optional<ReleaseRequest> decode(Bytes value) {
    return ReleaseRequests.decode(value);
  }

  public static CompletableFuture<Boolean> sendTo(
      Session session, KeyValue holder, ReleaseRequest request) {
    return ReleaseRequests.sendTo(session, holder, request);
  }
}
