package io.cornerstone.spring.internal.testing;

import io.cornerstone.spring.internal.ContainerDetails;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.testcontainers.service.connection.ContainerConnectionDetailsFactory;
import org.springframework.boot.testcontainers.service.connection.ContainerConnectionSource;
import org.testcontainers.containers.Container;

/**
 * Connects the application to a container of etcd or of our server that has {@code
 * ServiceConnection}. Boot skips this factory if its module for Testcontainers is absent.
 *
 * <p>Boot also skips the container if a bean has the type that this factory declares. So that is
 * not the public type, of which the application may have a bean.
 */
final class ContainerDetailsFactory
    extends ContainerConnectionDetailsFactory<Container<?>, ContainerDetails> {
  private static final int CLIENT_PORT = 2379;

  /** Boot compares these with the name in the annotation, or else with the image's repository. */
  private static final List<String> NAMES =
      List.of("cornerstone", "etcd", "etcd-development/etcd", "coreos/etcd");

  ContainerDetailsFactory() {
    super(NAMES);
  }

  @Override
  protected ContainerDetails getContainerConnectionDetails(
      ContainerConnectionSource<Container<?>> source) {
    return new Details(source);
  }

  private static final class Details extends ContainerConnectionDetails<Container<?>>
      implements ContainerDetails {
    Details(ContainerConnectionSource<Container<?>> source) {
      super(source);
    }

    @Override
    public List<String> getEndpoints() {
      Container<?> container = getContainer();
      return List.of(container.getHost() + ":" + container.getMappedPort(CLIENT_PORT));
    }

    @Override
    public @Nullable SslBundle getSslBundle() {
      return super.getSslBundle();
    }
  }
}
