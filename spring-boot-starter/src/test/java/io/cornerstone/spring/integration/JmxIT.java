package io.cornerstone.spring.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.spring.AdapterCluster;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.jmx.JmxAutoConfiguration;
import org.springframework.integration.metadata.MetadataStore;

/** Spring Integration marks its stores for JMX, and Boot exports them before they exist. */
class JmxIT {
  @RegisterExtension final AdapterCluster cluster = new AdapterCluster();

  @Test
  void theApplicationStartsWithJmx() {
    cluster
        .runner(CornerstoneIntegrationAutoConfiguration.class, JmxAutoConfiguration.class)
        .withPropertyValues("spring.jmx.enabled=true")
        .withBean("mbeanServer", MBeanServer.class, () -> MBeanServerFactory.newMBeanServer())
        .run(context -> {
          assertThat(context).hasNotFailed();
          context.getBean(MetadataStore.class).put("a", "b");
          assertThat(context.getBean(MetadataStore.class).get("a")).isEqualTo("b");
        });
  }
}
