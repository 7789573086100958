package io.cornerstone.server.rpc.call;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.server.apply.ResponseDroppedException;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.mvcc.ReadAllowance;
import io.cornerstone.server.refusal.RefusedException;
import io.cornerstone.server.version.NotCapableException;
import io.grpc.Status;
import java.util.Locale;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/** Converts failures to gRPC statuses. */
public final class Statuses {
  private static final ServerLog LOG = ServerLog.of(Statuses.class);

  private Statuses() {}

  /** Returns etcd's code and exact message. */
  public static Status of(EtcdError error) {
    return Status.fromCodeValue(error.wireCode().number()).withDescription(error.message());
  }

  /** Returns an error in the text form of Go, which etcd uses as the reason of a refused watch. */
  public static String goText(EtcdError error) {
    StringBuilder code = new StringBuilder();
    for (String word : error.wireCode().name().split("_")) {
      code.append(word.charAt(0)).append(word.substring(1).toLowerCase(Locale.ROOT));
    }
    return "rpc error: code = " + code + " desc = " + error.message();
  }

  /**
   * Converts any failure of a call. Failures other than refusals are bugs: they are logged here,
   * and the client receives no details.
   */
  public static Status of(Throwable failure) {
    Throwable cause = unwrap(failure);
    if (cause instanceof RefusedException refused) {
      return of(refused.error());
    }
    if (cause instanceof ResponseDroppedException) {
      return Status.RESOURCE_EXHAUSTED.withDescription(cause.getMessage());
    }
    if (cause instanceof NotCapableException) {
      return of(EtcdError.NOT_CAPABLE).withDescription(cause.getMessage());
    }
    if (cause instanceof ReadAllowance.ExceededException) {
      return Status.RESOURCE_EXHAUSTED.withDescription(cause.getMessage());
    }
    if (cause instanceof CancellationException) {
      return of(EtcdError.CONTEXT_CANCELED);
    }
    LOG.error("internal error in a gRPC call", cause);
    return Status.INTERNAL.withDescription("internal error");
  }

  /**
   * Converts a failure of the Lock and Election services. In etcd, these services are themselves
   * clients of the store, and its errors reach their callers with the code UNKNOWN.
   */
  public static Status uncoded(Throwable failure) {
    Status status = of(failure);
    return unwrap(failure) instanceof RefusedException
        ? Status.UNKNOWN.withDescription(status.getDescription())
        : status;
  }

  private static Throwable unwrap(Throwable failure) {
    Throwable cause = failure;
    while ((cause instanceof CompletionException || cause instanceof ExecutionException)
        && cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause;
  }
}
