package io.cornerstone.spring;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.cornerstone.testkit.host.Ports;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.annotation.Configurations;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.util.ClassUtils;

/** Contexts with the core of the starter. */
final class Contexts {
  private Contexts() {}

  private static AutoConfigurations core() {
    return AutoConfigurations.of(
        AopAutoConfiguration.class,
        SslAutoConfiguration.class,
        CornerstoneAutoConfiguration.class,
        internal("methods.MethodsAutoConfiguration"),
        internal("methods.DisabledAutoConfiguration"),
        internal("actuator.ActuatorAutoConfiguration"));
  }

  static ApplicationContextRunner bare() {
    return new ApplicationContextRunner().withConfiguration(core());
  }

  /** An application that Boot starts, with its runners and events. Much faster than a full one. */
  static SpringApplicationBuilder application(TestNamespace keys, Class<?>... sources) {
    return new SpringApplicationBuilder(sources)
        .sources(Configurations.getClasses(core()))
        .web(WebApplicationType.NONE)
        .logStartupInfo(false)
        .registerShutdownHook(false)
        .properties(
            "spring.main.banner-mode=off",
            "cornerstone.endpoints=" + String.join(",", keys.endpoints()),
            "cornerstone.key-prefix=" + keys.prefix());
  }

  static ApplicationContextRunner on(TestNamespace keys) {
    return bare()
        .withPropertyValues(
            "cornerstone.endpoints=" + String.join(",", keys.endpoints()),
            "cornerstone.key-prefix=" + keys.prefix());
  }

  /** Its endpoint is a port of this test on which nothing listens. */
  static ApplicationContextRunner withoutCluster() {
    return bare().withPropertyValues("cornerstone.endpoints=127.0.0.1:" + Ports.free());
  }

  /** The only instance of an application, with a member of its own. */
  static ApplicationContextRunner embedded() {
    return bare()
        .withPropertyValues("cornerstone.embedded.enabled=true", "cornerstone.embedded.voters=1");
  }

  /** What Boot prints for the failed start of a context. */
  static String analysisOf(AssertableApplicationContext context) {
    assertThat(context).hasFailed();
    Class<?> type = internal("SetupFailureAnalyzer");
    FailureAnalysis analysis =
        ((FailureAnalyzer) BeanUtils.instantiateClass(type))
            .analyze(requireNonNull(context.getStartupFailure()));
    assertThat(analysis).as("the analysis of %s", context.getStartupFailure()).isNotNull();
    return requireNonNull(analysis).getDescription() + "\n" + analysis.getAction();
  }

  static void until(Callable<Boolean> condition) {
    await()
        .atMost(Duration.ofSeconds(30))
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(10))
        .until(condition);
  }

  private static Class<?> internal(String name) {
    return ClassUtils.resolveClassName("io.cornerstone.spring.internal." + name, null);
  }
}
