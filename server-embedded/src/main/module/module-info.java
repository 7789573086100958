/** The server as a library. */
module io.cornerstone.server {
  requires com.google.common;
  requires com.google.gson;
  requires com.google.protobuf;
  requires com.google.protobuf.util;
  requires transitive io.cornerstone.client;
  requires io.grpc;
  requires io.grpc.internal;
  requires io.grpc.netty.shaded;
  requires io.grpc.protobuf;
  requires io.grpc.stub;
  requires java.management;
  requires java.naming;
  requires jdk.management;
  requires org.jose4j;
  requires org.slf4j;
  requires spring.security.crypto;
  requires static com.google.errorprone.annotations;
  requires static transitive org.jspecify;

  exports io.cornerstone.server;

  // For members whose environment the test kit simulates or disturbs.
  exports io.cornerstone.server.apply to
      io.cornerstone.testkit;
  exports io.cornerstone.server.auth to
      io.cornerstone.testkit;
  exports io.cornerstone.server.backup to
      io.cornerstone.testkit;
  exports io.cornerstone.server.boot to
      io.cornerstone.spring,
      io.cornerstone.testkit;
  exports io.cornerstone.server.boot.runtime to
      io.cornerstone.testkit;
  exports io.cornerstone.server.datadir to
      io.cornerstone.testkit;
  exports io.cornerstone.server.env to
      io.cornerstone.spring,
      io.cornerstone.testkit;
  exports io.cornerstone.server.member to
      io.cornerstone.testkit;
  exports io.cornerstone.server.membership to
      io.cornerstone.testkit;
  exports io.cornerstone.server.mvcc to
      io.cornerstone.testkit;
  exports io.cornerstone.server.peer to
      io.cornerstone.testkit;
  exports io.cornerstone.server.raft to
      io.cornerstone.testkit;
  exports io.cornerstone.server.rpc to
      io.cornerstone.testkit;
  exports io.cornerstone.server.snapshot to
      io.cornerstone.testkit;
  exports io.cornerstone.server.store to
      io.cornerstone.testkit;
  exports io.cornerstone.server.token to
      io.cornerstone.testkit;
  exports io.cornerstone.server.version to
      io.cornerstone.testkit;
  exports io.cornerstone.server.wal to
      io.cornerstone.testkit;
  exports io.cornerstone.server.x509 to
      io.cornerstone.testkit;

  // A qualified export does not reach a jar on the class path, where Surefire puts the dependencies
  // of tests. An open package does at run time, and stays hidden from the compiler.
  opens io.cornerstone.server.apply;
  opens io.cornerstone.server.auth;
  opens io.cornerstone.server.backup;
  opens io.cornerstone.server.boot;
  opens io.cornerstone.server.boot.runtime;
  opens io.cornerstone.server.datadir;
  opens io.cornerstone.server.env;
  opens io.cornerstone.server.member;
  opens io.cornerstone.server.membership;
  opens io.cornerstone.server.mvcc;
  opens io.cornerstone.server.peer;
  opens io.cornerstone.server.raft;
  opens io.cornerstone.server.rpc;
  opens io.cornerstone.server.snapshot;
  opens io.cornerstone.server.store;
  opens io.cornerstone.server.token;
  opens io.cornerstone.server.version;
  opens io.cornerstone.server.wal;
  opens io.cornerstone.server.x509;
}
