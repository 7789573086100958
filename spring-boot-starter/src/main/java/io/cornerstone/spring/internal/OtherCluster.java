package io.cornerstone.spring.internal;

import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.Coordinator;
import java.util.List;
import java.util.function.Supplier;
import org.springframework.beans.factory.config.BeanPostProcessor;

/**
 * In a test, a coordinator of the application's own making could still work on a real cluster.
 *
 * @param endpoints those of the test's cluster
 */
public record OtherCluster(Supplier<List<String>> endpoints) implements BeanPostProcessor {
  private static final Log LOG = Log.of(OtherCluster.class);

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    // A mock has no client.
    if (bean instanceof Coordinator coordinator && coordinator.client() != null) {
      List<String> used = coordinator.client().config().endpoints();
      if (!OwnClientCheck.addresses(endpoints.get()).containsAll(OwnClientCheck.addresses(used))) {
        LOG.warn(
            "the bean {} does not use the cluster of the test, but {}; give your own Client the endpoints of the bean CornerstoneConnectionDetails, and the prefix cornerstone.key-prefix",
            name,
            ShownEndpoints.of(used));
      }
    }
    return bean;
  }
}
