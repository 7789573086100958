package shop;

import reactor.blockhound.BlockHound;
import reactor.blockhound.integration.BlockHoundIntegration;

public class CornerstoneIntegration implements BlockHoundIntegration {
  @Override
  public void applyTo(BlockHound.Builder builder) {
    // The random id of a lease, for which the JDK reads /dev/urandom.
    builder.allowBlockingCallsInside("io.cornerstone.client.internal.rpc.GrpcLeases", "randomId");
    // The start of a network thread.
    builder.allowBlockingCallsInside(
        "io.grpc.netty.shaded.io.netty.util.concurrent.ThreadPerTaskExecutor", "execute");
    // The lock of the pool for callbacks.
    builder.allowBlockingCallsInside(
        "io.cornerstone.client.internal.env.CallbackPool", "submitWorker");
    // The lock of the timers, at which a thread spins for a moment.
    builder.allowBlockingCallsInside("io.cornerstone.internal.environment.QueuelessLock", "lock");
    // A random number of a server in the same JVM, such as that of the test kit.
    builder.allowBlockingCallsInside(
        "io.cornerstone.server.rpc.budget.MessageBatch$Secret", "<clinit>");
  }
}
