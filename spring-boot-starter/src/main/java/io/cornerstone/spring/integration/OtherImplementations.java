package io.cornerstone.spring.integration;

import static java.util.Objects.requireNonNull;

import io.cornerstone.spring.internal.AdapterConditions;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.Lifecycle;
import org.springframework.core.env.Environment;

/** Finds the implementations of other libraries that a condition on a bean's type would miss. */
final class OtherImplementations {
  /**
   * The binder keeps its checkpoints and shard locks in DynamoDB only if it finds no store and no
   * registry. It looks for them later, from a child context.
   */
  private static final List<String> KINESIS_BINDERS =
      List.of(
          "org.springframework.cloud.stream.binder.kinesis.KinesisMessageChannelBinder",
          "io.awspring.cloud.kinesis.stream.binder.KinesisMessageChannelBinder");

  private OtherImplementations() {}

  static final class AllowLocks extends AdapterConditions.OnBeans {
    @Override
    protected boolean matches(ConfigurableListableBeanFactory beans, Environment environment) {
      return AdapterConditions.allows(environment, "integration.locks", hasKinesis(beans));
    }
  }

  static final class AllowMetadata extends AdapterConditions.OnBeans {
    @Override
    protected boolean matches(ConfigurableListableBeanFactory beans, Environment environment) {
      return AdapterConditions.allows(environment, "integration.metadata", hasKinesis(beans));
    }
  }

  /** Initiators share no interface, only their name, as that of Spring Cloud Kubernetes does. */
  static final class AllowLeader extends AdapterConditions.OnBeans {
    @Override
    protected boolean matches(ConfigurableListableBeanFactory beans, Environment environment) {
      return AdapterConditions.allows(
          environment,
          "integration.leader",
          Stream.of(beans.getBeanNamesForType(Lifecycle.class, true, false))
              .map(name -> beans.getType(name, false))
              .anyMatch(type -> type != null && type.getName().endsWith("LeaderInitiator")));
    }
  }

  private static boolean hasKinesis(ConfigurableListableBeanFactory beans) {
    ClassLoader loader = requireNonNull(beans.getBeanClassLoader());
    return KINESIS_BINDERS.stream()
        .anyMatch(name -> loader.getResource(name.replace('.', '/') + ".class") != null);
  }
}
