package io.cornerstone.server.peer;

import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Compares the {@linkplain PeerHandler#restoreMark restore marks} of the two sides of a call. */
final class RestoreHeader {
  static final Metadata.Key<String> KEY = PeerHeaders.key("cornerstone-restore");

  /** Context key for the caller's mark; unset if it has sent none. */
  static final Context.Key<String> CALLER = Context.key("cornerstone-restore");

  private RestoreHeader() {}

  /** Returns null if the marks are equal, or if one is unknown. */
  static @Nullable Status refusal(@Nullable String caller, Optional<String> own) {
    if (caller == null || own.isEmpty() || own.get().equals(caller)) {
      return null;
    }
    return Status.FAILED_PRECONDITION.withDescription(
        ("the members come from different restores: the caller was %s, and the called member was %s."
                + " Restore all members from one file with one --bump-revision (in Java,"
                + " withRevisionIncrease), or remove the member that differs and add it again"
                + " without data. To match a member that has kept the revision of the file, pass"
                + " --bump-revision 0")
            .formatted(caller, own.get()));
  }
}
