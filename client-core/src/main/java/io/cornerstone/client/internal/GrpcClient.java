package io.cornerstone.client.internal;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Diagnosis;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Keyspace;
import io.cornerstone.client.Registration;
import io.cornerstone.client.auth.Auth;
import io.cornerstone.client.cluster.Cluster;
import io.cornerstone.client.election.ElectionService;
import io.cornerstone.client.internal.callback.Callbacks;
import io.cornerstone.client.internal.callback.ClientFuture;
import io.cornerstone.client.internal.env.ChannelWrapper;
import io.cornerstone.client.internal.env.ClientSeams;
import io.cornerstone.client.internal.env.OwnThreads;
import io.cornerstone.client.internal.env.SystemSeams;
import io.cornerstone.client.internal.lease.LeaseKeeper;
import io.cornerstone.client.internal.local.LocalMember;
import io.cornerstone.client.internal.prefix.ConfinedTxn;
import io.cornerstone.client.internal.prefix.KeyPrefix;
import io.cornerstone.client.internal.rpc.GrpcAuth;
import io.cornerstone.client.internal.rpc.GrpcCluster;
import io.cornerstone.client.internal.rpc.GrpcElectionService;
import io.cornerstone.client.internal.rpc.GrpcKv;
import io.cornerstone.client.internal.rpc.GrpcLeases;
import io.cornerstone.client.internal.rpc.GrpcLockService;
import io.cornerstone.client.internal.rpc.GrpcMaintenance;
import io.cornerstone.client.internal.rpc.GrpcTxn;
import io.cornerstone.client.internal.transport.CallTimeout;
import io.cornerstone.client.internal.transport.Transport;
import io.cornerstone.client.internal.watch.GrpcWatch;
import io.cornerstone.client.internal.watch.WatchService;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.lease.Leases;
import io.cornerstone.client.lock.LockService;
import io.cornerstone.client.maintenance.Maintenance;
import io.cornerstone.client.observe.ClientObserver;
import io.cornerstone.client.observe.RecipeObserver;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.view.Namespace;
import io.cornerstone.client.watch.Watch;
import io.cornerstone.internal.environment.CallBacklog;
import io.cornerstone.internal.environment.LastingData;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.TimerThread;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.protocol.library.LibraryCheck;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** The client over gRPC: creates the components and closes them. */
public final class GrpcClient implements Client, LastingData.Source, CallBacklog {
  /** The clients of this JVM that are in use and not closed, without simulated ones. */
  private static final Set<GrpcClient> RUNNING =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  /** Limits how long a callback or a lookup that blocks delays {@link #close}. */
  private static final long THREADS_WAIT_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final ClientConfig config;
  private final ClientSeams seams;
  private final Executor callbacks;
  private final Transport transport;
  private final LeaseKeeper keeper;
  private final WatchService watches;
  private final KeyPrefix prefix;
  private final Kv kv;
  private final Leases leases;
  private final Txn emptyTxn;
  private final Watch emptyWatch;
  private final OwnThreads threads;
  private final LastingData lastingData = new LastingData();
  private final AtomicBoolean closed = new AtomicBoolean();

  private GrpcClient(
      ClientConfig config,
      ClientSeams seams,
      Executor callbacks,
      Transport transport,
      OwnThreads threads) {
    this.threads = threads;
    this.config = config;
    this.seams = seams;
    this.callbacks = callbacks;
    this.transport = transport;
    this.keeper = new LeaseKeeper(transport);
    CallTimeout timeout = CallTimeout.byDefault(config);
    Kv storeKv = new GrpcKv(transport, timeout);
    this.watches = new WatchService(transport, storeKv);
    Keyspace store =
        new WholeStore(
            storeKv,
            new GrpcTxn(transport, timeout, new Op.Nested(List.of(), List.of(), List.of())),
            GrpcWatch.all(watches),
            new GrpcLeases(transport, keeper, timeout),
            callbacks);
    boolean hasPrefix = !config.keyPrefix().isEmpty();
    Keyspace keys = hasPrefix ? Namespace.of(store, config.keyPrefix()) : store;
    this.prefix = new KeyPrefix(Bytes.of(config.keyPrefix()));
    this.kv = keys.kv();
    this.leases = keys.leases();
    this.emptyTxn = hasPrefix ? new ConfinedTxn(keys.txn()) : keys.txn();
    this.emptyWatch = keys.watch();
  }

  private record WholeStore(Kv kv, Txn txn, Watch watch, Leases leases, Executor callbackExecutor)
      implements Keyspace {}

  /** Starts a client with the system's clock and threads. */
  public static GrpcClient start(ClientConfig config) {
    return start(config, null);
  }

  /**
   * Starts a client that prefers the member in this JVM.
   *
   * @param local null for the configured endpoints
   */
  public static GrpcClient start(ClientConfig config, @Nullable LocalMember local) {
    return start(config, local, true);
  }

  private static GrpcClient start(
      ClientConfig config, @Nullable LocalMember local, boolean choosesCluster) {
    requireLibraries();
    OwnThreads threads = new OwnThreads();
    Callbacks callbacks =
        new Callbacks(
            config.callbackExecutor().orElse(null), () -> SystemSeams.callbackPool(threads));
    ClientSeams seams = SystemSeams.create(threads, config.endpoints());
    Transport transport = new Transport(config, seams, callbacks, local);
    if (!choosesCluster) {
      transport.skipClusterChoice();
    }
    GrpcClient client = start(transport, threads);
    RUNNING.add(client);
    return client;
  }

  /**
   * Starts a client in another environment.
   *
   * @param callbacks the callback executor, which is the {@link
   *     io.cornerstone.internal.environment.Environment} of the client
   */
  public static GrpcClient start(ClientConfig config, ClientSeams seams, Executor callbacks) {
    return start(new Transport(config, seams, callbacks), new OwnThreads());
  }

  private static GrpcClient start(Transport transport, OwnThreads threads) {
    try {
      transport.start();
    } catch (RuntimeException e) {
      transport.close();
      throw e;
    }
    return new GrpcClient(
        transport.config(), transport.seams(), transport.callbacks(), transport, threads);
  }

  /**
   * Starts a client that works even if its endpoints belong to different clusters, for the commands
   * with which an operator examines and repairs that.
   */
  public static Client startForAnyCluster(ClientConfig config) {
    return start(config, null, false);
  }

  private static void requireLibraries() {
    Optional<String> problem = LibraryCheck.problem();
    if (problem.isPresent()) {
      throw new IllegalStateException(problem.get());
    }
    LibraryCheck.requireServiceFiles();
  }

  /**
   * The running clients of this JVM that use the system's clock. The test kit lets time pass for
   * them.
   */
  public static List<GrpcClient> running() {
    synchronized (RUNNING) {
      return List.copyOf(RUNNING);
    }
  }

  /** What stands between this client and its channels. For the test kit. */
  public ChannelWrapper wrapper() {
    return seams.wrapper();
  }

  /** The leases that this client keeps alive. For the test kit. */
  public CompletableFuture<Set<LeaseId>> keptLeases() {
    CompletableFuture<Set<LeaseId>> kept = new ParkingFuture<>();
    seams.loop().execute(() -> kept.complete(keeper.kept()));
    return kept;
  }

  /**
   * Loses leases that this client keeps alive, as if their lifetime had ended without a renewal.
   * For the test kit.
   *
   * @return completes when the handles have the new state
   */
  public CompletableFuture<Void> expire(Collection<LeaseId> leases) {
    return ParkingFuture.runAsync(() -> keeper.expire(leases), seams.loop());
  }

  @Override
  public LastingData lastingData() {
    return lastingData;
  }

  @Override
  public long nanosSinceProgress() {
    return transport.backlog().nanosSinceProgress();
  }

  @Override
  public Kv kv() {
    return kv;
  }

  @Override
  public Txn txn() {
    return emptyTxn;
  }

  @Override
  public Leases leases() {
    return leases;
  }

  @Override
  public Watch watch() {
    return emptyWatch;
  }

  @Override
  public Cluster cluster() {
    return new GrpcCluster(transport, CallTimeout.byDefault(config));
  }

  @Override
  public Maintenance maintenance() {
    return new GrpcMaintenance(transport, CallTimeout.byDefault(config));
  }

  @Override
  public Auth auth() {
    return new GrpcAuth(transport, CallTimeout.byDefault(config));
  }

  @Override
  public LockService lockService() {
    return new GrpcLockService(transport, CallTimeout.byDefault(config), prefix);
  }

  @Override
  public ElectionService electionService() {
    return new GrpcElectionService(transport, CallTimeout.byDefault(config), prefix);
  }

  @Override
  public CompletableFuture<Diagnosis> diagnose() {
    ClientFuture<Diagnosis> future = new ClientFuture<>(callbacks);
    seams
        .loop()
        .execute(() -> {
          if (transport.isClosed()) {
            future.fail(new EtcdException(StatusCode.CANCELLED, null, "the client is closed"));
          } else {
            future.succeed(known());
          }
        });
    return future;
  }

  /** Runs on the client loop. */
  private Diagnosis known() {
    return new Diagnosis(
        transport.diagnose(),
        watches.diagnose(),
        keeper.diagnose(),
        watches.diagnoseWatchers(),
        keeper.diagnoseLeases());
  }

  @Override
  public Optional<RecipeObserver> recipeObserver() {
    return transport.observers().ofRecipes();
  }

  @Override
  public Registration observe(ClientObserver observer) {
    return transport.observers().add(requireNonNull(observer, "observer"));
  }

  @Override
  public Executor callbackExecutor() {
    return callbacks;
  }

  @Override
  public ClientConfig config() {
    return config;
  }

  @Override
  public void close() {
    if (!closed.compareAndSet(false, true)) {
      return;
    }
    RUNNING.remove(this);
    seams
        .loop()
        .execute(() -> {
          watches.close();
          keeper.close();
        });
    transport.close();
    if (callbacks instanceof Callbacks own) {
      own.close();
    }
    threads.awaitEnd(THREADS_WAIT_NANOS);
    TimerThread.endIfIdle();
  }
}
