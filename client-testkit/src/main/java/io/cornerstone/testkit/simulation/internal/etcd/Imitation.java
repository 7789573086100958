package io.cornerstone.testkit.simulation.internal.etcd;

import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.LeaseGrpc;
import io.cornerstone.protocol.wire.WatchGrpc;
import io.cornerstone.server.member.MemberApi;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import java.io.InputStream;
import java.util.EnumSet;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * The differences of etcd that the members of one simulation show. They have none, unless a {@link
 * Setup} is on the class path.
 */
public final class Imitation {
  private static final List<Setup> SETUPS =
      ServiceLoader.load(Setup.class).stream().map(ServiceLoader.Provider::get).toList();

  private final Set<Difference> differences = EnumSet.noneOf(Difference.class);
  private final RandomGenerator random; // Its own, so that a switch changes no other decision.
  private long revisionSent;

  /** A service that chooses the differences for all scenarios of a module. */
  public interface Setup {
    /** Runs on the thread of the scenario, before it. */
    void prepare(long seed, Imitation imitation);
  }

  private Imitation(long seed) {
    this.random = new SplittableRandom(seed);
  }

  /** Creates the imitation of one run. */
  public static Imitation prepared(long seed) {
    final Imitation imitation = new Imitation(seed);
    SETUPS.forEach(setup -> setup.prepare(seed, imitation));
    return imitation;
  }

  /** Replaces the differences. Call it before the first client connects. */
  public void show(Set<Difference> chosen) {
    differences.clear();
    differences.addAll(chosen);
  }

  /** Returns the differences. */
  public Set<Difference> differences() {
    return EnumSet.copyOf(differences);
  }

  /** Returns a revision of the store that is at least as new as all that clients have been told. */
  public long revisionSent() {
    return revisionSent;
  }

  boolean shows(Difference difference) {
    return differences.contains(difference);
  }

  RandomGenerator random() {
    return random;
  }

  /** Returns the services of a member with the differences. */
  public List<ServerServiceDefinition> around(
      MemberApi member, List<ServerServiceDefinition> services) {
    if (SETUPS.isEmpty()) {
      return services;
    }
    final ServerInterceptor rewriter = new Rewriter(member);
    return services.stream()
        .map(ServerInterceptors::useInputStreamMessages)
        .map(service -> ServerInterceptors.intercept(service, rewriter))
        .toList();
  }

  private Rewrite rewriteOf(String method, MemberApi member) {
    if (differences.isEmpty()) {
      return Rewrite.NONE;
    } else if (method.equals(KVGrpc.getRangeMethod().getFullMethodName())) {
      return new Reads(this).ofRange();
    } else if (method.equals(KVGrpc.getTxnMethod().getFullMethodName())) {
      return new Reads(this).ofTxn();
    } else if (method.equals(WatchGrpc.getWatchMethod().getFullMethodName())) {
      return new Watches(this);
    } else if (method.equals(LeaseGrpc.getLeaseKeepAliveMethod().getFullMethodName())) {
      return new KeepAlives(this, member);
    }
    return Rewrite.NONE;
  }

  private final class Rewriter implements ServerInterceptor {
    private final MemberApi member;

    Rewriter(MemberApi member) {
      this.member = member;
    }

    @Override
    @SuppressWarnings("unchecked") // All messages are input streams here.
    public <Q, R> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
      return (ServerCall.Listener<Q>)
          rewriteOf(call.getMethodDescriptor().getFullMethodName(), member)
              .start(
                  (ServerCall<InputStream, InputStream>) call,
                  headers,
                  (ServerCallHandler<InputStream, InputStream>) next,
                  () -> revisionSent = Math.max(revisionSent, member.currentRevision()));
    }
  }
}
