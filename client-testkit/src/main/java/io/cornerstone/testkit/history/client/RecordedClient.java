package io.cornerstone.testkit.history.client;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Diagnosis;
import io.cornerstone.client.Keyspace;
import io.cornerstone.client.Registration;
import io.cornerstone.client.auth.Auth;
import io.cornerstone.client.cluster.Cluster;
import io.cornerstone.client.election.ElectionService;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.client.lease.Leases;
import io.cornerstone.client.lock.LockService;
import io.cornerstone.client.maintenance.Maintenance;
import io.cornerstone.client.observe.ClientObserver;
import io.cornerstone.client.observe.RecipeObserver;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.watch.Watch;
import io.cornerstone.internal.environment.PrefixedClient;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** A client with a recorded key space. */
record RecordedClient(Client client, Keyspace recorded) implements Client, PrefixedClient {
  boolean isOf(ClientHistory history) {
    return recorded instanceof RecordedKeyspace keys && keys.history() == history;
  }

  @Override
  public Kv kv() {
    return recorded.kv();
  }

  @Override
  public Txn txn() {
    return recorded.txn();
  }

  @Override
  public Watch watch() {
    return recorded.watch();
  }

  @Override
  public Leases leases() {
    return client.leases();
  }

  @Override
  public Executor callbackExecutor() {
    return client.callbackExecutor();
  }

  @Override
  public Cluster cluster() {
    return client.cluster();
  }

  @Override
  public Maintenance maintenance() {
    return client.maintenance();
  }

  @Override
  public Auth auth() {
    return client.auth();
  }

  @Override
  public LockService lockService() {
    return client.lockService();
  }

  @Override
  public ElectionService electionService() {
    return client.electionService();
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
    return PrefixedClient.prefixOf(client);
  }

  @Override
  public void close() {
    client.close();
  }
}
