package io.cornerstone.it.process;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.cornerstone.protocol.wire.DeleteRangeRequest;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.LeaseGrantRequest;
import io.cornerstone.protocol.wire.LeaseGrpc;
import io.cornerstone.protocol.wire.LeaseLeasesRequest;
import io.cornerstone.protocol.wire.LeaseTimeToLiveRequest;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RequestOp;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.protocol.wire.WatchCreateRequest;
import io.cornerstone.protocol.wire.WatchGrpc;
import io.cornerstone.protocol.wire.WatchRequest;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Sends random permitted requests of the largest sizes, one step at a time. The keys below {@code
 * kept/} are written once, and are checked unless the worker has tried to delete them.
 */
final class SoakWorker implements AutoCloseable {
  /** Keys that fill the index, and that anybody may delete. */
  static final String FILLER = "filler/";

  private static final int LARGEST_BYTES = 1_572_864 - 256;
  private static final ByteString PADDING = ByteString.copyFrom(new byte[LARGEST_BYTES]);
  private static final int KEPT_MAX = 24;
  private static final int GROUP_OPS = 64; // Two levels of these are the most that 128 permits.

  private final String name;
  private final Random random;
  private final List<SoakRoute> routes;
  private final Consumer<Status> outcomes;
  private final SlowClients slow = new SlowClients();
  private final List<Consumer<SoakRoute>> steps = new ArrayList<>();
  private final Set<String> kept = ConcurrentHashMap.newKeySet();
  private final Set<String> deleted = ConcurrentHashMap.newKeySet();
  private int generation;
  private int number;

  /**
   * @param outcomes receives the status of each request; any thread
   */
  SoakWorker(String name, long seed, List<SoakRoute> routes, Consumer<Status> outcomes) {
    this.name = name;
    this.random = new Random(seed);
    this.routes = routes;
    this.outcomes = outcomes;
  }

  /** The acknowledged keys, each of which has its {@link #value}. */
  Set<String> kept() {
    return kept;
  }

  /** The keys whose deletion was acknowledged. */
  Set<String> deleted() {
    return deleted;
  }

  static ByteString value(String key) {
    return bytes(key).concat(PADDING).substring(0, LARGEST_BYTES);
  }

  /** Runs each kind of step once in a random order, and then again. */
  void step() {
    if (steps.isEmpty()) {
      steps.addAll(
          List.of(
              route -> put(route).join(),
              this::putMany,
              this::overwrite,
              this::fill,
              this::readMany,
              this::writeAndRead,
              this::lease,
              this::stall,
              this::watchSlowly));
      Collections.shuffle(steps, random);
    }
    steps.remove(0).accept(anyRoute());
    if (kept.size() > KEPT_MAX) {
      deleteGeneration(anyRoute());
    }
  }

  CompletableFuture<?> put(SoakRoute route) {
    String key = prefix() + number++;
    return send(route, KVGrpc.getPutMethod(), put(key, value(key)).build())
        .thenApply(status -> status.isOk() && kept.add(key));
  }

  private void putMany(SoakRoute route) {
    List<CompletableFuture<?>> puts = new ArrayList<>();
    for (int i = 0; i < (route.isJson() ? 12 : 96); i++) {
      puts.add(put(route));
    }
    puts.forEach(CompletableFuture::join);
  }

  private void overwrite(SoakRoute route) {
    PutRequest.Builder put = put(FILLER + random.nextInt(2), PADDING).setPrevKv(true);
    send(route, KVGrpc.getPutMethod(), put.build()).join();
    ByteString longKey = value(FILLER + name + number++);
    send(route, KVGrpc.getPutMethod(), PutRequest.newBuilder().setKey(longKey).build()).join();
  }

  private void fill(SoakRoute route) {
    List<CompletableFuture<?>> txns = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      TxnRequest.Builder txn = TxnRequest.newBuilder();
      for (int group = 0; group < GROUP_OPS; group++) {
        TxnRequest.Builder inner = txn.addSuccessBuilder().getRequestTxnBuilder();
        for (int op = 0; op < GROUP_OPS; op++) {
          inner.addSuccessBuilder().setRequestPut(put(FILLER + name + number++, ByteString.EMPTY));
        }
      }
      txns.add(send(route, KVGrpc.getTxnMethod(), txn.build()));
    }
    txns.forEach(CompletableFuture::join);
  }

  private void readMany(SoakRoute route) {
    List<CompletableFuture<?>> reads = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      reads.add(send(route, KVGrpc.getRangeMethod(), anyRange()));
    }
    reads.forEach(CompletableFuture::join);
  }

  private void writeAndRead(SoakRoute route) {
    RequestOp read = RequestOp.newBuilder().setRequestRange(anyRange()).build();
    TxnRequest.Builder txn = TxnRequest.newBuilder();
    txn.addSuccessBuilder().setRequestPut(put("small", PADDING.substring(0, 30_000)));
    txn.addAllSuccess(Collections.nCopies(random.nextBoolean() ? 1 : 100, read));
    send(route, KVGrpc.getTxnMethod(), txn.build()).join();
  }

  private void lease(SoakRoute route) {
    long id = random.nextLong(1, Long.MAX_VALUE);
    LeaseGrantRequest grant = LeaseGrantRequest.newBuilder().setID(id).setTTL(3600).build();
    if (send(route, LeaseGrpc.getLeaseGrantMethod(), grant).join().isOk()) {
      ByteString key = value(FILLER + name + number++);
      send(route, KVGrpc.getPutMethod(), PutRequest.newBuilder().setKey(key).setLease(id).build())
          .join();
    }
    LeaseTimeToLiveRequest keys =
        LeaseTimeToLiveRequest.newBuilder().setID(id).setKeys(true).build();
    send(route, LeaseGrpc.getLeaseTimeToLiveMethod(), keys).join();
    send(route, LeaseGrpc.getLeaseLeasesMethod(), LeaseLeasesRequest.getDefaultInstance()).join();
  }

  private void stall(SoakRoute route) {
    RangeRequest large = range("kept/").setLimit(2).build();
    if (route.isJson()) {
      slow.post(route.url(), "kv/range", large, 0);
      slow.post(route.url(), "kv/put", put(FILLER, PADDING).build(), 1);
    } else if (random.nextBoolean()) {
      slow.call(route.url(), KVGrpc.getRangeMethod(), large, 20);
    } else {
      RangeRequest small = RangeRequest.newBuilder().setKey(bytes("small")).build();
      slow.call(route.url(), KVGrpc.getRangeMethod(), small, 2000);
    }
  }

  private void watchSlowly(SoakRoute route) {
    WatchCreateRequest.Builder all =
        WatchCreateRequest.newBuilder()
            .setKey(bytes("a"))
            .setRangeEnd(bytes("z"))
            .setPrevKv(random.nextBoolean());
    WatchRequest watch = WatchRequest.newBuilder().setCreateRequest(all).build();
    if (route.isJson()) {
      slow.post(route.url(), "watch", watch, 0);
    } else {
      slow.call(route.url(), WatchGrpc.getWatchMethod(), watch, 8);
    }
  }

  private void deleteGeneration(SoakRoute route) {
    RangeRequest.Builder keys = range(prefix());
    Set<String> before = Set.copyOf(kept);
    kept.clear();
    generation++;
    DeleteRangeRequest.Builder delete =
        DeleteRangeRequest.newBuilder().setKey(keys.getKey()).setRangeEnd(keys.getRangeEnd());
    Status status =
        send(route, KVGrpc.getDeleteRangeMethod(), delete.setPrevKv(true).build()).join();
    if (status.isOk() || String.valueOf(status.getDescription()).contains("the request was ")) {
      deleted.addAll(before);
    }
  }

  private RangeRequest anyRange() {
    boolean isFiller = random.nextInt(3) == 0;
    return range(isFiller ? FILLER : "kept/")
        .setLimit(random.nextInt(4) == 0 ? 0 : 1 + random.nextInt(isFiller ? 200_000 : 12))
        .setKeysOnly(random.nextInt(4) == 0)
        .setSerializable(random.nextBoolean())
        .setSortTarget(
            random.nextInt(4) == 0 ? RangeRequest.SortTarget.VALUE : RangeRequest.SortTarget.KEY)
        .build();
  }

  private <Q extends Message, R> CompletableFuture<Status> send(
      SoakRoute route, MethodDescriptor<Q, R> method, Q request) {
    return route.send(method, request).whenComplete((status, never) -> outcomes.accept(status));
  }

  private SoakRoute anyRoute() {
    return routes.get(random.nextInt(routes.size()));
  }

  private String prefix() {
    return "kept/" + name + generation + "/";
  }

  /** The range of a prefix that ends with a slash. */
  static RangeRequest.Builder range(String prefix) {
    return RangeRequest.newBuilder()
        .setKey(bytes(prefix))
        .setRangeEnd(bytes(prefix.substring(0, prefix.length() - 1) + "0"));
  }

  private static PutRequest.Builder put(String key, ByteString value) {
    return PutRequest.newBuilder().setKey(bytes(key)).setValue(value);
  }

  static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }

  @Override
  public void close() {
    slow.close();
  }
}
