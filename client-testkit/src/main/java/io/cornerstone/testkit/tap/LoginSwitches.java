package io.cornerstone.testkit.tap;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.grpc.ClientCall;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Remembers where the clients of this JVM have turned logins on or off. Asking a server instead
 * would show in its metrics, which tests read. Thread-safe.
 */
public final class LoginSwitches {
  /** For each server, whether its last switch turned logins on. The latest switch comes last. */
  @GuardedBy("LoginSwitches.class")
  private static final Map<String, Boolean> LAST = new LinkedHashMap<>();

  private LoginSwitches() {}

  /** Returns whether the latest switch at any member of a cluster has turned logins on. */
  public static synchronized boolean areLeftOn(List<String> endpoints) {
    List<String> members = endpoints.stream().map(ClientTap::serverAt).toList();
    return LAST.entrySet().stream()
        .filter(last -> members.contains(last.getKey()))
        .map(Map.Entry::getValue)
        .reduce(false, (earlier, later) -> later);
  }

  /** Call this when the server at an endpoint is new, or gets other data. */
  public static synchronized void forget(String endpoint) {
    LAST.remove(ClientTap.serverAt(endpoint));
  }

  /** Returns a call that notes its success if it switches logins, or else the same call. */
  static <Q, P> ClientCall<Q, P> noting(
      ClientCall<Q, P> call, MethodDescriptor<Q, P> method, String server) {
    return switch (method.getFullMethodName()) {
      case "etcdserverpb.Auth/AuthEnable" -> onSuccess(call, () -> note(server, true));
      case "etcdserverpb.Auth/AuthDisable" -> onSuccess(call, () -> note(server, false));
      default -> call;
    };
  }

  private static synchronized void note(String server, boolean isOn) {
    LAST.remove(server); // Otherwise the entry would keep its place.
    LAST.put(server, isOn);
  }

  private static <Q, P> ClientCall<Q, P> onSuccess(ClientCall<Q, P> call, Runnable action) {
    return new SimpleForwardingClientCall<>(call) {
      @Override
      public void start(Listener<P> listener, Metadata headers) {
        super.start(
            new SimpleForwardingClientCallListener<>(listener) {
              @Override
              public void onClose(Status status, Metadata trailers) {
                if (status.isOk()) {
                  action.run();
                }
                super.onClose(status, trailers);
              }
            },
            headers);
      }
    };
  }
}
