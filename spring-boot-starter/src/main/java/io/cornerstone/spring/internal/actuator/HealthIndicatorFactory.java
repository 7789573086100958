package io.cornerstone.spring.internal.actuator;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;

/**
 * Creates the health indicator. Boot 4 has moved the two types of health to another package and
 * left their methods alone, so one jar reaches both by their names.
 */
final class HealthIndicatorFactory implements FactoryBean<Object> {
  private static final List<String> PACKAGES =
      List.of(
          "org.springframework.boot.health.contributor.",
          "org.springframework.boot.actuate.health.");

  private final Class<?> indicatorType;
  private final Class<?> healthType;
  private final Supplier<Report> check;

  record Report(boolean isUp, Map<String, Object> details) {}

  /** Matches if the application has health checks, and has not switched this one off. */
  static final class IsEnabled implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      Environment environment = context.getEnvironment();
      boolean byDefault =
          environment.getProperty("management.health.defaults.enabled", Boolean.class, true);
      return healthPackage(context.getClassLoader()).isPresent()
          && environment.getProperty(
              "management.health.cornerstone.enabled", Boolean.class, byDefault);
    }
  }

  HealthIndicatorFactory(Supplier<Report> check) {
    ClassLoader loader = getClass().getClassLoader();
    String prefix = healthPackage(loader).orElseThrow();
    this.indicatorType = ClassUtils.resolveClassName(prefix + "HealthIndicator", loader);
    this.healthType = ClassUtils.resolveClassName(prefix + "Health", loader);
    this.check = check;
  }

  private static Optional<String> healthPackage(@Nullable ClassLoader loader) {
    return PACKAGES.stream()
        .filter(prefix -> ClassUtils.isPresent(prefix + "HealthIndicator", loader))
        .findFirst();
  }

  @Override
  public Class<?> getObjectType() {
    return indicatorType;
  }

  @Override
  public Object getObject() {
    return Proxy.newProxyInstance(
        indicatorType.getClassLoader(),
        new Class<?>[] {indicatorType},
        (proxy, method, arguments) ->
            method.isDefault()
                ? InvocationHandler.invokeDefault(proxy, method, arguments)
                : switch (method.getName()) {
                  case "equals" -> proxy == arguments[0];
                  case "hashCode" -> System.identityHashCode(proxy);
                  case "toString" -> "the health indicator of Cornerstone";
                  default -> health();
                });
  }

  private Object health() throws ReflectiveOperationException {
    Report report = check.get();
    Object builder = healthType.getMethod(report.isUp() ? "up" : "down").invoke(null);
    builder.getClass().getMethod("withDetails", Map.class).invoke(builder, report.details());
    return builder.getClass().getMethod("build").invoke(builder);
  }
}
