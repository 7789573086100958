package io.cornerstone.client;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import org.jspecify.annotations.Nullable;

/**
 * A write was sent, and its outcome is unknown. It may also take effect later.
 *
 * <p>The client never repeats such a write. A read cannot tell the outcome, since the write may
 * still arrive. Repeat the write in a transaction with a condition that fails if the first attempt
 * took effect. {@code NO_SPACE} is reported this way too: a server applies the write that exceeds
 * its quota, and still answers with that error.
 */
public final class IndeterminateException extends EtcdException {
  private static final long serialVersionUID = 1;

  /** Creates a failure for a write of unknown outcome. */
  public IndeterminateException(StatusCode code, @Nullable EtcdError error, String message) {
    super(code, error, message);
  }
}
