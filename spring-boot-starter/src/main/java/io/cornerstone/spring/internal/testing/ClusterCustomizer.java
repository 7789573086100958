package io.cornerstone.spring.internal.testing;

import io.cornerstone.spring.internal.SetupException;
import io.cornerstone.spring.test.AutoConfigureTestCluster;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.util.ClassUtils;

/**
 * Adds a cluster to a context. Spring caches contexts by equal customizers.
 *
 * @param settings the annotation of the test
 */
record ClusterCustomizer(AutoConfigureTestCluster settings) implements ContextCustomizer {
  /** Spring calls it for each test class. */
  static final class Factory implements ContextCustomizerFactory {
    @Override
    public @Nullable ContextCustomizer createContextCustomizer(
        Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
      return of(testClass);
    }
  }

  static @Nullable ClusterCustomizer of(Class<?> testClass) {
    AutoConfigureTestCluster settings =
        TestContextAnnotationUtils.findMergedAnnotation(testClass, AutoConfigureTestCluster.class);
    if (settings == null) {
      return null;
    }
    if (!ClassUtils.isPresent(
        "io.cornerstone.testkit.cluster.TestCluster", testClass.getClassLoader())) {
      throw new SetupException(
          "@AutoConfigureTestCluster needs the test kit, which is not on the class path.",
          "Add the test dependency io.cornerstone:cornerstone-client-testkit.");
    }
    return new ClusterCustomizer(settings);
  }

  /**
   * Opens the cluster, unless the environment has it, and puts its properties before all others.
   */
  ContextCluster addTo(ConfigurableEnvironment environment) {
    MutablePropertySources sources = environment.getPropertySources();
    ContextCluster cluster =
        sources.get(ContextCluster.NAME) instanceof ContextCluster early
            ? early
            : ContextCluster.open(settings);
    sources.addFirst(cluster);
    return cluster;
  }

  @Override
  public void customizeContext(
      ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
    addTo(context.getEnvironment()).addTo(context);
  }
}
