package io.cornerstone.spring.internal.testing;

import io.cornerstone.spring.internal.SetupException;
import io.cornerstone.spring.internal.methods.IgnoredLocks;
import io.cornerstone.spring.test.AutoConfigureTestCluster;
import java.util.List;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.util.ClassUtils;

/**
 * Adds a cluster to a context, before its imports are read. Spring caches contexts by equal
 * customizers.
 *
 * @param settings the annotation of the test
 */
record ClusterCustomizer(AutoConfigureTestCluster settings) implements ContextCustomizer {
  /** For tests without the annotation. All are equal, so those tests share contexts as before. */
  private record WithoutCluster() implements ContextCustomizer {
    @Override
    public void customizeContext(
        ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
      context.getBeanFactory().addBeanPostProcessor(new IgnoredLocks(context));
    }
  }

  /** Spring calls it for each test class. */
  static final class Factory implements ContextCustomizerFactory {
    @Override
    public ContextCustomizer createContextCustomizer(
        Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
      AutoConfigureTestCluster settings =
          TestContextAnnotationUtils.findMergedAnnotation(
              testClass, AutoConfigureTestCluster.class);
      return settings == null ? new WithoutCluster() : new ClusterCustomizer(settings);
    }
  }

  @Override
  public void customizeContext(
      ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
    if (!ClassUtils.isPresent(
        "io.cornerstone.testkit.cluster.TestCluster", context.getClassLoader())) {
      throw new SetupException(
          "@AutoConfigureTestCluster needs the test kit, which is not on the class path.",
          "Add the test dependency cornerstone-client-testkit.");
    }
    ContextCluster.open(settings).addTo(context);
  }
}
