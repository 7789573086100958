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
  exports io.cornerstone.server.auth to
      io.cornerstone.testkit;
  exports io.cornerstone.server.backup to
      io.cornerstone.testkit;
  exports io.cornerstone.server.boot to
      io.cornerstone.testkit;
  exports io.cornerstone.server.datadir to
      io.cornerstone.testkit;
  exports io.cornerstone.server.env to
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
}
