/** Locks, elections, discovery and other recipes on the client. */
module io.cornerstone.recipes {
  requires transitive io.cornerstone.client;
  requires com.google.common;
  requires org.slf4j;
  requires static com.fasterxml.jackson.annotation;
  requires static com.google.errorprone.annotations;
  requires static com.google.gson;
  requires static io.grpc;
  requires static io.opentelemetry.api;
  requires static io.opentelemetry.context;
  requires static micrometer.observation;
  requires static transitive org.jspecify;

  exports io.cornerstone.recipes;
  exports io.cornerstone.recipes.config;
  exports io.cornerstone.recipes.discovery;
  exports io.cornerstone.recipes.election;
  exports io.cornerstone.recipes.election.internal to
      io.cornerstone.spring;
  exports io.cornerstone.recipes.group;
  exports io.cornerstone.recipes.grpc;
  exports io.cornerstone.recipes.internal.commit to
      io.cornerstone.spring;
  exports io.cornerstone.recipes.internal.context to
      io.cornerstone.kotlin,
      io.cornerstone.spring;
  exports io.cornerstone.recipes.internal.coordinator to
      io.cornerstone.spring;
  exports io.cornerstone.recipes.internal.layout to
      io.cornerstone.spring;
  exports io.cornerstone.recipes.internal.plumbing to
      io.cornerstone.spring;
  exports io.cornerstone.recipes.internal.watch to
      io.cornerstone.spring;
  exports io.cornerstone.recipes.internal.work to
      io.cornerstone.spring;
  exports io.cornerstone.recipes.job.internal.layout to
      io.cornerstone.spring;
  exports io.cornerstone.recipes.lock;
  exports io.cornerstone.recipes.lock.internal to
      io.cornerstone.kotlin,
      io.cornerstone.spring;
  exports io.cornerstone.recipes.observe.micrometer;
  exports io.cornerstone.recipes.observe.opentelemetry;
  exports io.cornerstone.recipes.pubsub;
  exports io.cornerstone.recipes.queue;
  exports io.cornerstone.recipes.session;
  exports io.cornerstone.recipes.session.internal to
      io.cornerstone.spring;
  exports io.cornerstone.recipes.sync;

  // For Jackson, which writes values through private methods.
  opens io.cornerstone.recipes;
  opens io.cornerstone.recipes.queue;

  // A qualified export does not reach a jar on the class path, where Surefire puts the dependencies
  // of tests. An open package does at run time, and stays hidden from the compiler.
  opens io.cornerstone.recipes.election.internal;
  opens io.cornerstone.recipes.internal.commit;
  opens io.cornerstone.recipes.internal.context;
  opens io.cornerstone.recipes.internal.coordinator;
  opens io.cornerstone.recipes.internal.layout;
  opens io.cornerstone.recipes.internal.plumbing;
  opens io.cornerstone.recipes.internal.watch;
  opens io.cornerstone.recipes.internal.work;
  opens io.cornerstone.recipes.job.internal.layout;
  opens io.cornerstone.recipes.lock.internal;
  opens io.cornerstone.recipes.session.internal;
}
