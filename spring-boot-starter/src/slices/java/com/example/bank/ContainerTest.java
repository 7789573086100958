package com.example.bank;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Hold;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.testcontainers.containers.GenericContainer;

/** Needs Docker, so tools/spring/test only compiles it. */
@Tag("long")
@SpringBootTest
class ContainerTest {
  @ServiceConnection
  static final GenericContainer<?> ETCD =
      new GenericContainer<>("gcr.io/etcd-development/etcd:v3.6.18")
          .withEnv("ETCD_LISTEN_CLIENT_URLS", "http://0.0.0.0:2379")
          .withEnv("ETCD_ADVERTISE_CLIENT_URLS", "http://127.0.0.1:2379")
          .withExposedPorts(2379);

  @Test
  void takesALock(@Autowired Coordinator coordinator) throws Exception {
    long token = coordinator.lock("report").call(Duration.ofSeconds(30), Hold::fencingToken);

    assertThat(token).isPositive();
  }
}
