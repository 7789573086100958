package io.cornerstone.testkit.cluster;

import io.cornerstone.internal.net.Endpoints;

/** A member of a cluster that was already running, and that tests must not stop. */
final class RemoteMember extends TestMember {
  RemoteMember(String endpoint) {
    super(Endpoints.withoutLogin(endpoint).replaceFirst("^https?://", ""), endpoint);
  }

  @Override
  public boolean isRunning() {
    return true;
  }

  @Override
  public void stop() {
    throw cannot(Capability.START);
  }

  @Override
  public void kill() {
    throw cannot(Capability.START);
  }

  @Override
  public void restart() {
    throw cannot(Capability.START);
  }

  @Override
  void recover() {}

  @Override
  void awaitReady() {}
}
