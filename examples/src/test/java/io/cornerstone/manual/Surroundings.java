package io.cornerstone.manual;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestMember;
import io.cornerstone.testkit.history.client.ClientHistory;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;

/**
 * What the code of the manual takes for granted: the reader's variables and methods. The classes of
 * the pages are compiled and never run; {@link ManualTest} compares them with the pages.
 */
abstract class Surroundings {
  Client client;
  Coordinator coordinator;
  Session session;
  SessionKeeper sessions;
  WorkQueue<String> queue;
  TestCluster cluster;
  TestMember member;
  ClientHistory history;
  MeterRegistry registry;
  OpenTelemetry openTelemetry;
  ExecutorService executor;
  CountDownLatch shutdown;
  Callable<String> scheduler;
  List<String> endpoints;
  List<String> members;
  List<Path> files;
  Bytes a;
  Bytes b;
  Bytes value;
  Bytes address;
  String userId;
  long revision;
  OwnService service;
  OwnCache cache;

  record Photo(String file, int width) {}

  interface OwnService {
    void set(int value);

    int get();

    CompletableFuture<Integer> getLater();

    void pay(int order);
  }

  interface OwnCache {
    void onChange(Consumer<WatchEvent> listener);
  }

  static final class Invoices {
    Invoices(Client client) {}

    void start(Consumer<Long> numbers) {}
  }

  abstract String writeReport(long fencingToken);

  abstract String shrink(String photo);

  abstract String schedule();

  abstract void scheduleUntilInterrupted();

  abstract void cleanUp();

  abstract void compute();

  abstract void reload(Object... cause);

  abstract void report(Object state);

  abstract void resize(long count);

  abstract void route(Object leader);

  abstract void rebalance(Object members);

  abstract void upload(List<Path> files);

  abstract void store(String message, long revision);

  abstract void use(long number);
}
