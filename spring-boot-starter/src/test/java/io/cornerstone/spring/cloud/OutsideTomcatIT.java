package io.cornerstone.spring.cloud;

import static io.cornerstone.spring.AdapterCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.spring.AdapterCluster;
import io.cornerstone.spring.CornerstoneAutoConfiguration;
import jakarta.servlet.ServletContext;
import java.nio.file.Path;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.startup.Tomcat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.web.servlet.support.SpringBootServletInitializer;

/** A container starts the application, as it starts a WAR. Boot then knows no port. */
@ExtendWith(OutputCaptureExtension.class)
class OutsideTomcatIT {
  private static final String PORT = "cornerstone.discovery.port";

  @RegisterExtension final AdapterCluster cluster = new AdapterCluster();

  private final class War extends SpringBootServletInitializer {
    private final String[] properties;

    War(String... more) {
      properties = cluster.properties(more).toArray(String[]::new);
    }

    @Override
    protected SpringApplicationBuilder configure(SpringApplicationBuilder application) {
      return application
          .sources(CornerstoneAutoConfiguration.class, CornerstoneDiscoveryAutoConfiguration.class)
          .properties(properties)
          .properties(
              "spring.main.banner-mode=off",
              "spring.cloud.inetutils.ignored-interfaces=.*",
              "cornerstone.discovery.host=127.0.0.1",
              "cornerstone.discovery.drain-delay=0");
    }

    /** Other tests share the drivers and the schedulers of this JVM. */
    @Override
    protected void deregisterJdbcDrivers(ServletContext context) {}

    @Override
    protected void shutDownSharedReactorSchedulers(ServletContext context) {}
  }

  private static AutoCloseable deploy(War war, Path folder) throws LifecycleException {
    Tomcat tomcat = new Tomcat();
    tomcat.setBaseDir(folder.toString());
    var application = tomcat.addContext("", null);
    application.setParentClassLoader(War.class.getClassLoader());
    application.addServletContainerInitializer((types, context) -> war.onStartup(context), null);
    tomcat.start();
    return () -> {
      tomcat.stop();
      tomcat.destroy();
    };
  }

  @Test
  void warnsWithoutThePortAndRegistersWithIt(@TempDir Path folder, CapturedOutput log)
      throws Exception {
    try (AutoCloseable _ = deploy(new War(PORT + "=8080"), folder)) {
      eventually(() -> cluster.under("services/application/").size() == 1);
      assertThat(log).doesNotContain(PORT);
    }

    deploy(new War(), folder).close();

    assertThat(log).containsOnlyOnce(PORT);
  }

  @Test
  void doesNotWarnInAMockEnvironmentOrWithoutTheWeb(CapturedOutput log) {
    new WebApplicationContextRunner()
        .withUserConfiguration(
            CornerstoneAutoConfiguration.class, CornerstoneDiscoveryAutoConfiguration.class)
        .withPropertyValues(cluster.properties().toArray(String[]::new))
        .run(context -> assertThat(context).hasSingleBean(AutoRegistration.class));
    cluster
        .runner(CornerstoneDiscoveryAutoConfiguration.class)
        .run(context -> assertThat(context).hasSingleBean(AutoRegistration.class));

    assertThat(log).doesNotContain(PORT);
  }
}
