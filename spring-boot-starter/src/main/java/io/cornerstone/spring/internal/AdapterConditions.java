package io.cornerstone.spring.internal;

import static java.util.Objects.requireNonNull;

import io.cornerstone.internal.text.Log;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.ConfigurationCondition;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * What the adapters ask before they step in. Their auto-configurations come last, so that they see
 * the beans of all other libraries, and no other library backs off for theirs.
 */
public final class AdapterConditions {
  private static final Log LOG = Log.of(AdapterConditions.class);

  private AdapterConditions() {}

  /** A condition on beans. It is checked when those of all earlier configurations are known. */
  public abstract static class OnBeans implements ConfigurationCondition {
    @Override
    public final ConfigurationPhase getConfigurationPhase() {
      return ConfigurationPhase.REGISTER_BEAN;
    }

    @Override
    public final boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      return matches(requireNonNull(context.getBeanFactory()), context.getEnvironment());
    }

    protected abstract boolean matches(
        ConfigurableListableBeanFactory beans, Environment environment);
  }

  /** Whether an adapter steps in. Says so if it backs off, since that decides where data is. */
  public static boolean allows(Environment environment, String adapter, boolean hasOther) {
    String property = "cornerstone." + adapter + ".enabled";
    if (hasOther && !environment.containsProperty(property)) {
      LOG.info(
          "another library implements {}, so the starter does not; set {} to true or false to decide",
          adapter,
          property);
    }
    return !hasOther || isAskedFor(environment, adapter);
  }

  /** Whether the switch of an adapter is set to true, and not only true by default. */
  public static boolean isAskedFor(Environment environment, String adapter) {
    return environment.getProperty("cornerstone." + adapter + ".enabled", Boolean.class, false);
  }
}
