package io.cornerstone.testkit.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import com.github.dockerjava.api.command.WaitContainerResultCallback;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Frame;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** A container with a server. Its data survives until {@link #close}. */
public final class EngineContainer implements AutoCloseable {
  private static final int STOP_SECONDS = 30;
  private static final int OUTPUT_SECONDS = 10;

  private final DockerClient docker;
  private final String id;
  private final Set<EngineContainer> all;

  /**
   * See {@link ContainerEngine#create}.
   *
   * @param all the containers that exist
   */
  EngineContainer(DockerClient docker, String id, Set<EngineContainer> all) {
    this.docker = docker;
    this.id = id;
    this.all = all;
  }

  /**
   * Starts the server, also after it has ended.
   *
   * @throws RuntimeException with the answer of the engine, if its port is in use
   */
  public void start() {
    docker.startContainerCmd(id).exec();
  }

  /** Returns whether the server runs; also true while it is suspended. */
  public boolean isRunning() {
    try {
      ContainerState state = docker.inspectContainerCmd(id).exec().getState();
      return Boolean.TRUE.equals(state.getRunning());
    } catch (NotFoundException e) {
      return false; // It was removed.
    }
  }

  /** Sends SIGTERM and waits for the end of the server, which is killed after 30 seconds. */
  public void stop() {
    docker.stopContainerCmd(id).withTimeout(STOP_SECONDS).exec();
  }

  /** Kills the server (SIGKILL) and waits for its end. Does nothing if it is not running. */
  public void kill() {
    try {
      docker.killContainerCmd(id).exec();
      var _ =
          docker
              .waitContainerCmd(id)
              .exec(new WaitContainerResultCallback())
              .awaitStatusCode(STOP_SECONDS, TimeUnit.SECONDS);
    } catch (NotFoundException | ConflictException e) {
      return; // It has ended, or was removed.
    }
  }

  /** Suspends the server: it stops responding, but its connections stay open. */
  public void pause() {
    docker.pauseContainerCmd(id).exec();
  }

  /** Resumes the server after {@link #pause}. */
  public void resume() {
    docker.unpauseContainerCmd(id).exec();
  }

  /** Returns the last lines that the server has printed. */
  public List<String> lastOutput(int lines) {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    try {
      docker
          .logContainerCmd(id)
          .withStdOut(true)
          .withStdErr(true)
          .withTail(lines)
          .exec(
              new ResultCallback.Adapter<Frame>() {
                @Override
                public void onNext(Frame frame) {
                  output.writeBytes(frame.getPayload());
                }
              })
          .awaitCompletion(OUTPUT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (NotFoundException e) {
      return List.of(); // It was removed.
    }
    return output.toString(StandardCharsets.UTF_8).lines().toList();
  }

  /**
   * Kills the server and removes the container with its data. Idempotent. Waits if another thread
   * is doing it, since the network cannot be removed earlier.
   */
  @Override
  public synchronized void close() {
    if (all.contains(this)) {
      try {
        docker.removeContainerCmd(id).withForce(true).withRemoveVolumes(true).exec();
      } catch (NotFoundException e) {
        // The user has removed it.
      }
      all.remove(this);
    }
  }
}
