package io.cornerstone.spring.internal;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.spring.JsonCodecs;
import io.cornerstone.spring.LeaderStatus;
import io.cornerstone.spring.QueueListeners;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.UnsatisfiedDependencyException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;

/** Explains a missing bean of the starter. Comes before Boot, which advises to define that bean. */
@Order(0)
final class MissingStarterFailureAnalyzer
    extends AbstractFailureAnalyzer<NoSuchBeanDefinitionException> {
  private static final Set<Class<?>> BEANS =
      Set.of(
          Client.class,
          Coordinator.class,
          JsonCodecs.class,
          LeaderStatus.class,
          QueueListeners.class);

  private static final String IN_A_TEST =
      "In a test, add @AutoConfigureTestCluster and the test dependency cornerstone-client-testkit.";

  private final BeanFactory beans;
  private final Environment environment;

  MissingStarterFailureAnalyzer(BeanFactory beans, Environment environment) {
    this.beans = beans;
    this.environment = environment;
  }

  @Override
  protected @Nullable FailureAnalysis analyze(
      Throwable rootFailure, NoSuchBeanDefinitionException cause) {
    Class<?> type = cause.getBeanType();
    if (type == null || !BEANS.contains(type) || exists(type)) {
      return null;
    }
    String need = "%s needs a %s".formatted(userOf(rootFailure), type.getSimpleName());
    if (environment.getProperty("cornerstone.enabled", "").equalsIgnoreCase("false")) {
      return new FailureAnalysis(
          need + ", which does not exist with cornerstone.enabled=false.",
          IN_A_TEST
              + " To run one instance without a server, replace cornerstone.enabled=false with"
              + " cornerstone.embedded.enabled=true and cornerstone.embedded.voters=1, and add cornerstone-server-embedded.",
          cause);
    }
    return new FailureAnalysis(
        need + ", but this context lacks Cornerstone's auto-configuration, as test slices do.",
        IN_A_TEST + " Otherwise enable the auto-configuration, and do not exclude Cornerstone's.",
        cause);
  }

  /** The failure is then about a qualifier, or about several such beans. */
  private boolean exists(Class<?> type) {
    return beans instanceof ListableBeanFactory listable
        && listable.getBeanNamesForType(type, true, false).length > 0;
  }

  private static String userOf(Throwable failure) {
    String user = "The application";
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof UnsatisfiedDependencyException unsatisfied) {
        user = "The bean '" + unsatisfied.getBeanName() + "'";
      }
    }
    return user;
  }
}
