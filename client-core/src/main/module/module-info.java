/** The client of etcd and of Cornerstone's server. */
module io.cornerstone.client {
  requires com.google.common;
  requires com.google.common.util.concurrent.internal; // Guava needs it, but does not say so.
  requires com.google.protobuf;
  requires io.github.resilience4j.core;
  requires io.grpc;
  requires io.grpc.netty.shaded;
  requires io.grpc.protobuf;
  requires io.grpc.stub;
  requires java.naming;
  requires jdk.jfr;
  requires org.slf4j;
  requires static com.fasterxml.jackson.databind;
  requires static com.google.errorprone.annotations;
  requires static com.google.gson;
  requires static io.github.resilience4j.retry;
  requires static io.opentelemetry.api;
  requires static io.opentelemetry.context;
  requires static micrometer.core;
  requires static org.snakeyaml.engine;
  requires static tools.jackson.databind;
  requires static transitive org.jspecify;

  exports io.cornerstone.client;
  exports io.cornerstone.client.auth;
  exports io.cornerstone.client.cache;
  exports io.cornerstone.client.cluster;
  exports io.cornerstone.client.codec;
  exports io.cornerstone.client.election;
  exports io.cornerstone.client.json;
  exports io.cornerstone.client.kv;
  exports io.cornerstone.client.lease;
  exports io.cornerstone.client.lock;
  exports io.cornerstone.client.maintenance;
  exports io.cornerstone.client.observe;
  exports io.cornerstone.client.observe.micrometer;
  exports io.cornerstone.client.observe.opentelemetry;
  exports io.cornerstone.client.resilience4j;
  exports io.cornerstone.client.stm;
  exports io.cornerstone.client.txn;
  exports io.cornerstone.client.view;
  exports io.cornerstone.client.watch;
  exports io.cornerstone.internal.environment to
      io.cornerstone.recipes,
      io.cornerstone.server,
      io.cornerstone.spring,
      io.cornerstone.testkit;
  exports io.cornerstone.internal.keys to
      io.cornerstone.recipes;
  exports io.cornerstone.internal.net to
      io.cornerstone.recipes,
      io.cornerstone.server,
      io.cornerstone.spring,
      io.cornerstone.testkit;
  exports io.cornerstone.internal.text to
      io.cornerstone.recipes,
      io.cornerstone.server,
      io.cornerstone.spring,
      io.cornerstone.testkit;
  exports io.cornerstone.internal.tls to
      io.cornerstone.server;
  exports io.cornerstone.protocol;
  exports io.cornerstone.protocol.batch to
      io.cornerstone.server,
      io.cornerstone.testkit;
  exports io.cornerstone.protocol.library to
      io.cornerstone.server;
  exports io.cornerstone.protocol.wire to
      io.cornerstone.server,
      io.cornerstone.testkit;

  // For clients of the member in the same JVM.
  exports io.cornerstone.client.internal.local to
      io.cornerstone.server;

  // For those, for simulated clients, and for time that passes only for the leases of clients.
  exports io.cornerstone.client.internal to
      io.cornerstone.server,
      io.cornerstone.testkit;
  exports io.cornerstone.client.internal.callback to
      io.cornerstone.testkit;
  exports io.cornerstone.client.internal.env to
      io.cornerstone.testkit;

  // For recording the batches of putAll.
  exports io.cornerstone.client.internal.bulk to
      io.cornerstone.testkit;

  // For suspending transactions that are nested.
  exports io.cornerstone.client.internal.stm to
      io.cornerstone.kotlin;

  // A qualified export does not reach a jar on the class path, where Surefire puts the dependencies
  // of tests. An open package does at run time, and stays hidden from the compiler.
  opens io.cornerstone.client.internal;
  opens io.cornerstone.client.internal.bulk;
  opens io.cornerstone.client.internal.callback;
  opens io.cornerstone.client.internal.env;
  opens io.cornerstone.client.internal.local;
  opens io.cornerstone.client.internal.stm;
  opens io.cornerstone.internal.environment;
  opens io.cornerstone.internal.keys;
  opens io.cornerstone.internal.net;
  opens io.cornerstone.internal.text;
  opens io.cornerstone.internal.tls;
  opens io.cornerstone.protocol.batch;
  opens io.cornerstone.protocol.library;
  opens io.cornerstone.protocol.wire; // Also for protobuf, which reads messages by reflection.
}
