package io.cornerstone.it.view;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.testkit.cluster.Backend;
import io.cornerstone.testkit.cluster.RealEtcd;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The server of a test class: starts a cluster before the class and deletes all keys before each
 * test.
 */
public final class LiveTarget implements BeforeAllCallback, BeforeEachCallback, AfterAllCallback {
  private final TestClusterConfig config;
  private @Nullable TestCluster cluster;
  private @Nullable Client client;

  private LiveTarget(String backend, int members) {
    this.config =
        TestClusterConfig.DEFAULT.withMembers(members).withBackend(Backend.parse(backend));
  }

  /** Returns a Cornerstone cluster in this JVM. */
  public static LiveTarget ours(int members) {
    return new LiveTarget("jvm", members);
  }

  /** Returns a real etcd with one member; skips the test class if none is installed. */
  public static LiveTarget etcd() {
    return new LiveTarget("etcd", 1);
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    assumeTrue(config.backend() instanceof Backend.InJvm || RealEtcd.isAvailable(), "no etcd");
    cluster = TestCluster.start(config);
    client = newClient();
    // A write has an unknown outcome if the connection opens just as the connect timeout ends.
    await(client().kv().withTimeout(Duration.ofSeconds(20)).get(Bytes.of("connect")));
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    await(client().kv().withTimeout(Duration.ofSeconds(20)).delete(KeyRange.all()));
  }

  @Override
  public void afterAll(ExtensionContext context) {
    if (client != null) {
      client.close();
    }
    if (cluster != null) {
      cluster.close();
    }
  }

  /** Returns the client that all tests of the class share. */
  public Client client() {
    Client shared = client;
    if (shared == null) {
      throw new IllegalStateException("the target is not running");
    }
    return shared;
  }

  /** Returns a new client; the caller closes it. */
  public Client newClient() {
    return cluster().newClient();
  }

  /** Returns the cluster. */
  public TestCluster cluster() {
    TestCluster running = cluster;
    if (running == null) {
      throw new IllegalStateException("the target is not running");
    }
    return running;
  }

  /** Returns the client endpoints of all members. */
  public List<String> endpoints() {
    return cluster().endpoints();
  }

  /** Returns the result of a call that must succeed within 30 seconds. */
  public static <T> T await(CompletableFuture<T> future) {
    try {
      return future.get(30, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new AssertionError("the call failed: " + e, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted", e);
    }
  }

  /** Puts a text value. */
  public void put(String key, String value) {
    await(client().kv().put(Bytes.of(key), Bytes.of(value)));
  }
}
