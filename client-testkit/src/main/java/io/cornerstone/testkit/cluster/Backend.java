package io.cornerstone.testkit.cluster;

import static io.cornerstone.internal.net.Endpoints.withoutLogin;
import static java.util.Objects.requireNonNull;

import io.cornerstone.testkit.container.ContainerSupport;
import io.cornerstone.testkit.host.HostSystem;
import io.cornerstone.testkit.host.SocketOwners;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Where the members of a {@link TestCluster} run. Tests that ask for no particular backend use the
 * one that the system property {@value #PROPERTY} names:
 *
 * <ul>
 *   <li>{@code jvm}, the default: our server in this JVM;
 *   <li>{@code process} or {@code process:PATH}: our server as child processes. The path is that of
 *       the executable jar or of the launcher; without it, {@code cornerstone} is searched on the
 *       {@code PATH};
 *   <li>{@code etcd} or {@code etcd:PATH}: a real etcd as child processes;
 *   <li>{@code container} or {@code container:IMAGE}: containers with an image of etcd. Needs the
 *       library Testcontainers and a running engine such as Docker;
 *   <li>{@code endpoints:URL,URL}: a cluster that is already running.
 * </ul>
 */
public sealed interface Backend {
  /** The system property that chooses the backend. */
  String PROPERTY = "cornerstone.backend";

  /** The system property that allows the backend {@link Container} to download its image. */
  String PULL_PROPERTY = "cornerstone.pull";

  /** Our server in this JVM. */
  record InJvm() implements Backend {
    @Override
    public Set<Capability> capabilities() {
      return Set.of(Capability.values());
    }

    @Override
    public String toString() {
      return "jvm";
    }
  }

  /**
   * A server program, run as child processes.
   *
   * @param binary our server or a real etcd
   */
  record Program(ServerBinary binary) implements Backend {
    /** Checks the argument for null. */
    public Program {
      requireNonNull(binary, "binary");
    }

    @Override
    public Set<Capability> capabilities() {
      Set<Capability> all = EnumSet.of(Capability.START, Capability.DATA_DIR);
      if (HostSystem.CURRENT.hasSignals()) {
        all.add(Capability.PAUSE);
      }
      if (SocketOwners.areKnown()) {
        all.add(Capability.LINKS);
      }
      return all;
    }

    @Override
    public String toString() {
      return binary.label();
    }
  }

  /**
   * Containers on a shared network, each with one member. If the library Testcontainers, an engine
   * or the image is missing, tests that name this backend are skipped, and tests that get it from
   * the system property fail.
   *
   * @param image an image of etcd, or of another server that takes its flags
   * @param mayPull whether a missing image is downloaded
   */
  record Container(String image, boolean mayPull) implements Backend {
    /** The image of {@code container} without a name. */
    public static final String DEFAULT_IMAGE = "gcr.io/etcd-development/etcd:v3.6.18";

    /** Checks the argument for null. */
    public Container {
      requireNonNull(image, "image");
    }

    @Override
    public Set<Capability> capabilities() {
      return Set.of(Capability.START, Capability.PAUSE);
    }

    /** Returns the reason why no container can run, in one line; empty if they can. */
    Optional<String> obstacle() {
      return switch (ContainerSupport.check(image)) {
        case NO_LIBRARY ->
            Optional.of(
                "the backend container needs the library org.testcontainers:testcontainers among"
                    + " the test dependencies");
        case NO_ENGINE ->
            Optional.of(
                "the backend container finds no container engine: start Docker, or set"
                    + " DOCKER_HOST. Docker 29 needs Testcontainers 1.21.4, 2.0.2 or later");
        case NO_IMAGE ->
            mayPull
                ? Optional.empty()
                : Optional.of(
                    "the image %s is missing: run \"docker pull %s\", or set -D%s=true"
                        .formatted(image, image, PULL_PROPERTY));
        case READY -> Optional.empty();
      };
    }

    @Override
    public String toString() {
      return "container:" + image;
    }
  }

  /**
   * A cluster that is already running. Tests use it, but neither start nor stop it.
   *
   * @param endpoints the client endpoints of its members
   */
  record Endpoints(List<String> endpoints) implements Backend {
    /** Copies the list, which must not be empty. */
    public Endpoints {
      endpoints = List.copyOf(requireNonNull(endpoints, "endpoints"));
      if (endpoints.isEmpty()) {
        throw new IllegalArgumentException("at least one endpoint is needed");
      }
    }

    @Override
    public Set<Capability> capabilities() {
      return Set.of();
    }

    @Override
    public String toString() {
      return "endpoints:" + withoutLogin(String.join(",", endpoints));
    }
  }

  /** Returns what the backend can do beyond serving clients. */
  Set<Capability> capabilities();

  /**
   * Returns the backend that the system property {@value #PROPERTY} names, by default {@link
   * InJvm}.
   *
   * @throws IllegalArgumentException if its value is malformed
   */
  static Backend chosen() {
    return parse(System.getProperty(PROPERTY, "jvm"));
  }

  /**
   * Returns the backend with this name, in the form of the system property.
   *
   * @throws IllegalArgumentException if the text is malformed
   */
  static Backend parse(String text) {
    int colon = requireNonNull(text, "text").indexOf(':');
    String kind = colon < 0 ? text : text.substring(0, colon);
    String where = colon < 0 ? "" : text.substring(colon + 1);
    if (text.equals("jvm")) {
      return new InJvm();
    } else if (kind.equals("process")) {
      return new Program(program("cornerstone", where));
    } else if (kind.equals("etcd")) {
      return new Program(program("etcd", where));
    } else if (kind.equals("container") && !text.equals("container:")) {
      return new Container(
          where.isEmpty() ? Container.DEFAULT_IMAGE : where, Boolean.getBoolean(PULL_PROPERTY));
    } else if (kind.equals("endpoints") && !where.isEmpty()) {
      return new Endpoints(List.of(where.split(",", -1)));
    }
    throw new IllegalArgumentException(
        "a backend is jvm, process, process:PATH, etcd, etcd:PATH, container, container:IMAGE"
            + " or endpoints:URL,URL, not "
            + withoutLogin(text));
  }

  private static ServerBinary program(String name, String path) {
    if (path.isEmpty()) {
      return new ServerBinary(name, List.of(name)); // The system searches the PATH.
    }
    Path absolute = Path.of(path).toAbsolutePath();
    return path.endsWith(".jar")
        ? ServerBinary.jar(absolute)
        : new ServerBinary(name, List.of(absolute.toString()));
  }
}
