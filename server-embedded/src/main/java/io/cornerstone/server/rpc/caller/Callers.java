package io.cornerstone.server.rpc.caller;

import io.cornerstone.internal.environment.Completions;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.server.auth.AccessState;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.member.MemberApi;
import io.cornerstone.server.refusal.RefusedException;
import io.cornerstone.server.rpc.call.Statuses;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the identity of callers, and refuses calls by the {@link AccessRule} of their method.
 * The only place that evaluates credentials.
 */
public final class Callers implements ServerInterceptor {
  private static final Metadata.Key<String> TOKEN =
      Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
  private static final Metadata.Key<String> AUTHORIZATION =
      Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);
  private static final String BEARER = "Bearer ";

  /** Absent if the call has no credentials. */
  private static final Context.Key<Caller> CALLER = Context.key("caller");

  private final MemberApi member;
  private final boolean usesCertificates;

  /**
   * @param usesCertificates whether a call without a token acts as the user that the client's
   *     certificate names
   */
  public Callers(MemberApi member, boolean usesCertificates) {
    this.member = member;
    this.usesCertificates = usesCertificates;
  }

  /**
   * Returns the identity of the call that the current thread handles.
   *
   * @throws RefusedException INVALID_AUTH_TOKEN
   */
  public static Identity current() {
    Caller caller = CALLER.get();
    return caller == null ? Identity.NONE : caller.identity();
  }

  /**
   * Runs an operation with the identity of the current call, and cancels it when the call ends. An
   * operation that was refused because users or permissions have changed since it began runs a
   * second time, with the identity as of then.
   */
  public static <T> CompletableFuture<T> act(Function<Identity, CompletableFuture<T>> operation) {
    Caller caller = CALLER.get();
    if (caller == null) {
      return cancelWithCall(operation.apply(Identity.NONE));
    }
    Identity identity = caller.identity();
    Context call = Context.current();
    return cancelWithCall(operation.apply(identity))
        .exceptionallyCompose(failure -> {
          Identity now = isOutdated(failure) ? caller.identity() : identity;
          return now.equals(identity)
              ? CompletableFuture.failedFuture(failure)
              : in(call, () -> cancelWithCall(operation.apply(now)));
        });
  }

  private static boolean isOutdated(Throwable failure) {
    Throwable cause = Completions.unwrap(failure);
    return cause instanceof RefusedException refused
        && (refused.error() == EtcdError.AUTH_OLD_REVISION
            || refused.error() == EtcdError.USER_EMPTY);
  }

  /** Runs a step of a call on a thread that handles another one or none. */
  public static <T> T in(Context call, Supplier<T> step) {
    Context before = call.attach();
    try {
      return step.get();
    } finally {
      call.detach(before);
    }
  }

  /** Returns the current call for operations that follow much later; see {@link Caller#kept}. */
  public static Context keepCaller() {
    Caller caller = CALLER.get();
    return caller == null ? Context.current() : Context.current().withValue(CALLER, caller.kept());
  }

  /**
   * Cancels {@code work} when the gRPC call of the current thread ends. If the call has already
   * ended, {@code work} is its cleanup and continues.
   */
  public static <T> CompletableFuture<T> cancelWithCall(CompletableFuture<T> work) {
    Context call = Context.current();
    if (!work.isDone() && !call.isCancelled()) {
      Context.CancellationListener cancel = ended -> work.cancel(false);
      call.addListener(cancel, Runnable::run);
      // Remove the listener, since a long call starts many operations and must not retain them all.
      var _ = work.whenComplete((result, failure) -> call.removeListener(cancel));
    }
    return work;
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    Caller caller = caller(call, headers);
    EtcdError refusal = member.access().isEnabled() ? refusal(call, caller) : null;
    if (refusal == null) {
      return start(caller, call, headers, next);
    }
    if (refusal == EtcdError.INVALID_AUTH_TOKEN && !member.tokens().needActivation()) {
      return startOrRefuse(refusal, caller, call, headers, next); // No login makes it valid.
    }
    // This member may not have applied the login or the latest permissions yet.
    DelayedListener<Q> listener =
        new DelayedListener<>(failure -> call.close(Statuses.of(failure), new Metadata()));
    Context context = Context.current();
    var _ =
        member
            .read(true, () -> true)
            .whenComplete((done, failure) ->
                context.run(() ->
                    listener.begin(() -> startAfterWait(failure, caller, call, headers, next))));
    return listener;
  }

  /** A member that does not apply its entries cannot tell whether a token is valid. */
  private <Q, R> ServerCall.Listener<Q> startAfterWait(
      @Nullable Throwable failure,
      @Nullable Caller caller,
      ServerCall<Q, R> call,
      Metadata headers,
      ServerCallHandler<Q, R> next) {
    if (failure instanceof RefusedException refused
        && refused.error() == EtcdError.TIMEOUT_WAIT_APPLIED_INDEX) {
      call.close(Statuses.of(refused.error()), new Metadata());
      return new ServerCall.Listener<>() {};
    }
    return startOrRefuse(refusal(call, caller), caller, call, headers, next);
  }

  private <Q, R> ServerCall.Listener<Q> startOrRefuse(
      @Nullable EtcdError refusal,
      @Nullable Caller caller,
      ServerCall<Q, R> call,
      Metadata headers,
      ServerCallHandler<Q, R> next) {
    if (refusal == null || AccessRule.of(call.getMethodDescriptor()) == AccessRule.CHECKED) {
      return start(caller, call, headers, next); // Some services report errors in their own way.
    }
    call.close(Statuses.of(refusal), new Metadata());
    return new ServerCall.Listener<>() {};
  }

  private <Q, R> ServerCall.Listener<Q> start(
      @Nullable Caller caller,
      ServerCall<Q, R> call,
      Metadata headers,
      ServerCallHandler<Q, R> next) {
    ServerCall.Listener<Q> handler =
        caller == null
            ? next.startCall(call, headers)
            : Contexts.interceptCall(
                Context.current().withValue(CALLER, caller), call, headers, next);
    return switch (AccessRule.of(call.getMethodDescriptor())) {
      case OPEN, CHECKED -> handler;
      case LOGIN, ROOT -> checkedWhenComplete(caller, call, handler);
    };
  }

  /**
   * Checks the caller again when the request is complete. A client may send it long after the
   * headers, when it has lost its permissions, or when access control is on.
   */
  private <Q, R> ServerCall.Listener<Q> checkedWhenComplete(
      @Nullable Caller caller, ServerCall<Q, R> call, ServerCall.Listener<Q> handler) {
    return new SimpleForwardingServerCallListener<>(handler) {
      @Override
      public void onHalfClose() {
        EtcdError refusal = member.access().isEnabled() ? refusal(call, caller) : null;
        if (refusal == null) {
          super.onHalfClose();
        } else {
          call.close(Statuses.of(refusal), new Metadata());
        }
      }
    };
  }

  /** Returns why the caller may not call this method; null if it may. */
  private @Nullable EtcdError refusal(ServerCall<?, ?> call, @Nullable Caller caller) {
    AccessRule rule = AccessRule.of(call.getMethodDescriptor());
    if (rule == AccessRule.OPEN) {
      return null;
    }
    try {
      Identity identity = caller == null ? Identity.NONE : identity(call, caller);
      AccessState access = member.access();
      switch (rule) {
        case LOGIN -> access.checkLogin(identity);
        case ROOT -> access.checkRoot(identity);
        case OPEN, CHECKED -> {}
      }
      return null;
    } catch (RefusedException e) {
      return e.error();
    }
  }

  private static Identity identity(ServerCall<?, ?> call, Caller caller) {
    // The requests of a stream may come much later.
    return call.getMethodDescriptor().getType().clientSendsOneMessage()
        ? caller.identityAhead()
        : caller.identity();
  }

  /** Returns the sender of a call; null if it has no credentials. */
  private @Nullable Caller caller(ServerCall<?, ?> call, Metadata headers) {
    String token = first(headers, TOKEN);
    String sent = token == null ? first(headers, AUTHORIZATION) : token;
    if (sent != null) {
      String bare = sent.startsWith(BEARER) ? sent.substring(BEARER.length()) : sent;
      return new Caller(member, access -> loggedIn(bare, access));
    }
    SSLSession session =
        usesCertificates ? call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION) : null;
    String user = session == null ? null : CertificateUser.of(session);
    return user == null
        ? null
        : new Caller(member, access -> new Identity(user, access.revision()));
  }

  private static @Nullable String first(Metadata headers, Metadata.Key<String> key) {
    Iterable<String> all = headers.getAll(key);
    return all == null ? null : all.iterator().next();
  }

  private Identity loggedIn(String token, AccessState access) {
    return member
        .tokens()
        .identify(token, access.revision())
        .filter(identity -> !identity.equals(Identity.SERVER))
        .orElseThrow(() -> new RefusedException(EtcdError.INVALID_AUTH_TOKEN));
  }
}
