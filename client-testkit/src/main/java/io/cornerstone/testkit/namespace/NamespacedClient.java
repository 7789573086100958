package io.cornerstone.testkit.namespace;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Diagnosis;
import io.cornerstone.client.Registration;
import io.cornerstone.client.auth.Auth;
import io.cornerstone.client.cluster.Cluster;
import io.cornerstone.client.election.ElectionService;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.lease.Leases;
import io.cornerstone.client.lock.LockService;
import io.cornerstone.client.maintenance.Maintenance;
import io.cornerstone.client.observe.ClientObserver;
import io.cornerstone.client.observe.RecipeObserver;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.view.Namespace;
import io.cornerstone.client.watch.Watch;
import io.cornerstone.internal.environment.PrefixedClient;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** A client that sees only the keys of one test, and refuses calls that affect other tests. */
final class NamespacedClient implements Client, PrefixedClient {
  private final Client client;
  private final Namespace keys;
  private final Kv kv; // Nested transactions recognize a namespace by this object.
  private final Set<LeaseId> granted;

  /**
   * @param client sees the whole store
   * @param granted receives the leases that are granted, so that they can be revoked
   */
  NamespacedClient(Client client, String prefix, Set<LeaseId> granted) {
    this.client = client;
    this.keys = Namespace.of(client, prefix);
    this.kv =
        AllowedCalls.only(Kv.class, keys.kv(), Set.of("get", "put", "putAll", "delete", "scan"));
    this.granted = granted;
  }

  @Override
  public Kv kv() {
    return kv;
  }

  @Override
  public Txn txn() {
    return new NamespacedTxn(keys.txn());
  }

  @Override
  public Watch watch() {
    return keys.watch();
  }

  @Override
  public Leases leases() {
    return new NamespacedLeases(keys.leases(), granted);
  }

  @Override
  public Cluster cluster() {
    return AllowedCalls.only(Cluster.class, client.cluster(), Set.of("memberList"));
  }

  @Override
  public Maintenance maintenance() {
    return AllowedCalls.only(Maintenance.class, client.maintenance(), Set.of("status", "alarms"));
  }

  @Override
  public Auth auth() {
    return AllowedCalls.only(Auth.class, client.auth(), Set.of("status"));
  }

  @Override
  public LockService lockService() {
    return AllowedCalls.only(LockService.class, client.lockService(), Set.of());
  }

  @Override
  public ElectionService electionService() {
    return AllowedCalls.only(ElectionService.class, client.electionService(), Set.of());
  }

  @Override
  public Executor callbackExecutor() {
    return client.callbackExecutor();
  }

  @Override
  public CompletableFuture<Diagnosis> diagnose() {
    return client.diagnose();
  }

  @Override
  public Optional<RecipeObserver> recipeObserver() {
    return client.recipeObserver();
  }

  @Override
  public Registration observe(ClientObserver observer) {
    return client.observe(observer);
  }

  @Override
  public ClientConfig config() {
    return client.config();
  }

  @Override
  public String prefixInStore() {
    return PrefixedClient.prefixOf(client) + keys.prefix().utf8();
  }

  @Override
  public void close() {
    client.close();
  }
}
