package io.cornerstone.client.kv;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.CornerstoneException;

/**
 * {@link Kv#putAll} has stopped early. To resume, skip the first {@link #confirmed()} entries.
 *
 * <p>The cause is the {@link io.cornerstone.client.EtcdException} of the batch that failed, or the
 * exception that the source of the entries has thrown.
 */
public final class PutAllException extends CornerstoneException {
  private static final long serialVersionUID = 1;

  private final long confirmed;
  private final long revision;
  private final boolean isIndeterminate;

  /** Creates a failure after this number of confirmed entries. */
  public PutAllException(
      String message, Throwable cause, long confirmed, long revision, boolean isIndeterminate) {
    super(requireNonNull(message, "message"), requireNonNull(cause, "cause"));
    this.confirmed = confirmed;
    this.revision = revision;
    this.isIndeterminate = isIndeterminate;
  }

  /** The number of entries, from the first one, that were certainly written. */
  public long confirmed() {
    return confirmed;
  }

  /** The revision of the last confirmed batch; 0 if there is none. */
  public long revision() {
    return revision;
  }

  /**
   * Whether the batch after the confirmed entries may have been applied. It may also take effect
   * later, and then replace newer values of its keys. If false, only the confirmed entries were
   * written.
   */
  public boolean isIndeterminate() {
    return isIndeterminate;
  }
}
