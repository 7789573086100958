package io.cornerstone.testkit.cluster;

import io.cornerstone.testkit.cluster.process.ServerProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A member that is a child process. */
final class ProcessMember extends TestMember {
  private final ServerProcess process;
  private volatile boolean isPaused;

  ProcessMember(ServerProcess process) {
    super(process.name(), process.clientFrontUrl());
    this.process = process;
  }

  @Override
  public boolean isRunning() {
    return process.isAlive();
  }

  @Override
  public Path dataDir() {
    return process.dataDir();
  }

  @Override
  String ownEndpoint() {
    return process.clientUrl().toString();
  }

  @Override
  String peerUrl() {
    return process.peerFrontUrl();
  }

  @Override
  public void stop() {
    if (isRunning()) {
      recordOutage("is stopped");
      if (isPaused) {
        unsuspend(); // A suspended process does not react to the signal.
      }
      process.stop();
    }
  }

  @Override
  public void kill() {
    if (isRunning()) {
      recordOutage("is killed");
    }
    process.kill();
    isPaused = false;
  }

  @Override
  public void restart() {
    process.launch();
    isPaused = false;
    recordRecovery();
  }

  @Override
  void join(Map<String, String> peerUrls) {
    process.restartWith(
        "--initial-cluster-state=existing", "--initial-cluster=" + initialCluster(peerUrls));
    recordRecovery();
  }

  @Override
  void suspend() {
    process.pause();
    isPaused = true;
  }

  @Override
  void unsuspend() {
    process.resume();
    isPaused = false;
  }

  @Override
  void recover() {
    if (!isRunning()) {
      restart();
    } else if (isPaused) {
      resume();
    }
  }

  @Override
  void awaitReady() {
    if (isRunning()) {
      process.awaitReady();
    }
  }

  @Override
  List<String> lastOutput(int lines) {
    return process.lastOutput(lines);
  }
}
