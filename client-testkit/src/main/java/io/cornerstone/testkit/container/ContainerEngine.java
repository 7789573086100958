package io.cornerstone.testkit.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.PullImageResultCallback;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.ContainerConfig;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.PortBinding;
import com.github.dockerjava.api.model.Ports;
import io.cornerstone.testkit.seam.ExitOrder;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The container engine that Testcontainers finds. Starts containers without the library's own
 * {@code GenericContainer}, which may download further images, and maps other ports after each
 * restart. Containers and networks are removed when this JVM exits. Thread-safe.
 */
public final class ContainerEngine {
  private static final String LOOPBACK = "127.0.0.1";

  private static @Nullable ContainerEngine ofMachine;

  private final DockerClient docker;
  private final String host;
  private final Set<EngineContainer> containers = ConcurrentHashMap.newKeySet();
  private final Set<String> networks = ConcurrentHashMap.newKeySet();

  private ContainerEngine(DockerClient docker, String host) {
    this.docker = docker;
    this.host = host;
  }

  /**
   * A container to be created.
   *
   * @param network id of the network in which others find it by its name
   * @param port port on which the server listens
   * @param hostPort port through which this JVM reaches the server; the same after a restart
   * @param arguments arguments for the image's program
   */
  public record Request(
      String image, String network, String name, int port, int hostPort, List<String> arguments) {}

  /**
   * Returns the engine of this machine.
   *
   * @throws IllegalStateException if none answers
   */
  public static synchronized ContainerEngine ofMachine() {
    ContainerEngine found = ofMachine;
    if (found == null) {
      Testcontainers.Engine engine = Testcontainers.findEngine();
      found = new ContainerEngine(engine.client(), host(engine.address()));
      ExitOrder.OF_JVM.stopAtExit(found::removeAll);
      ofMachine = found;
    }
    return found;
  }

  private static String host(URI engine) {
    String override = System.getenv("TESTCONTAINERS_HOST_OVERRIDE");
    if (override != null && !override.isBlank()) {
      return override;
    }
    return engine.getScheme().matches("unix|npipe") ? LOOPBACK : engine.getHost();
  }

  /** Returns the host on which the ports of containers are open. */
  public String host() {
    return host;
  }

  boolean hasImage(String image) {
    try {
      docker.inspectImageCmd(image).exec();
      return true;
    } catch (NotFoundException e) {
      return false;
    }
  }

  /**
   * Downloads an image, unless the engine has it.
   *
   * @throws IllegalStateException if that fails
   */
  public void pull(String image) {
    if (hasImage(image)) {
      return;
    }
    try {
      docker.pullImageCmd(image).exec(new PullImageResultCallback()).awaitCompletion();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while pulling " + image, e);
    } catch (RuntimeException e) {
      throw new IllegalStateException(
          "cannot pull " + image + ": " + String.valueOf(e.getMessage()).strip(), e);
    }
  }

  /** Creates a network for containers. @return its id */
  public String createNetwork() {
    String id =
        docker
            .createNetworkCmd()
            .withName("cornerstone-" + UUID.randomUUID())
            .withLabels(Testcontainers.labels())
            .exec()
            .getId();
    networks.add(id);
    return id;
  }

  /** Removes a network whose containers have been removed. Idempotent. */
  public synchronized void removeNetwork(String id) {
    if (networks.contains(id)) {
      docker.removeNetworkCmd(id).exec();
      networks.remove(id);
    }
  }

  /** Creates a container without starting it. */
  public EngineContainer create(Request request) {
    ExposedPort port = ExposedPort.tcp(request.port());
    Ports.Binding binding =
        host.equals(LOOPBACK)
            ? Ports.Binding.bindIpAndPort(LOOPBACK, request.hostPort())
            : Ports.Binding.bindPort(request.hostPort());
    CreateContainerCmd command =
        docker
            .createContainerCmd(request.image())
            .withCmd(command(request.image(), request.arguments()))
            .withHostName(request.name())
            .withAliases(request.name())
            .withExposedPorts(port)
            .withHostConfig(
                HostConfig.newHostConfig()
                    .withNetworkMode(request.network())
                    .withPortBindings(new PortBinding(binding, port)))
            .withLabels(Testcontainers.labels());
    EngineContainer created = new EngineContainer(docker, command.exec().getId(), containers);
    containers.add(created);
    return created;
  }

  /** The arguments follow the program of the image, which is its entry point or its command. */
  private List<String> command(String image, List<String> arguments) {
    ContainerConfig config = docker.inspectImageCmd(image).exec().getConfig();
    String[] program = config == null ? null : config.getCmd();
    String[] entrypoint = config == null ? null : config.getEntrypoint();
    List<String> whole = new ArrayList<>();
    if (program != null && (entrypoint == null || entrypoint.length == 0)) {
      whole.addAll(List.of(program));
    }
    whole.addAll(arguments);
    return whole;
  }

  /** Tests still run while the JVM exits, and may remove the same containers. */
  private void removeAll() {
    containers.forEach(EngineContainer::close);
    for (String network : networks) {
      try {
        removeNetwork(network);
      } catch (DockerException e) {
        // A test that still runs has just added a container.
      }
    }
  }
}
