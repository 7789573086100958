package io.cornerstone.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.base.Throwables;
import io.cornerstone.testkit.fault.FaultProxy;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No error or {@code toString} of the test kit repeats the password in a URL. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UrlLoginIT {
  private TestCluster running;

  @BeforeAll
  void start() {
    running = TestCluster.start(TestClusterConfig.DEFAULT.withBackend(new Backend.InJvm()));
  }

  @AfterAll
  void stop() {
    running.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "@", "/", ":", ",", "#", "?", "%", " "})
  void noSettingRepeatsThePassword(String sign) {
    String url = running.endpoints().get(0).replace("//", "//anna:qqq" + sign + "zzz@");
    Backend backend = Backend.parse("endpoints:" + url);
    TestClusterConfig config = TestClusterConfig.DEFAULT.withBackend(backend);
    StringBuilder shown = new StringBuilder();
    List<Runnable> uses =
        List.of(
            () -> shown.append(backend).append(config),
            () -> shown.append(config.obstacle(Set.of(Capability.START))),
            () -> Backend.parse(url),
            () -> FaultProxy.before(url).close(),
            () -> {
              try (TestCluster cluster = TestCluster.start(config)) {
                shown.append(cluster.describe()).append(cluster.members());
                cluster.members().get(0).stop();
              }
            });
    for (Runnable use : uses) {
      Throwable thrown = catchThrowable(use::run);
      shown.append(thrown == null ? "" : Throwables.getStackTraceAsString(thrown));
    }
    assertThat(shown).contains("127.0.0.1").doesNotContain("qqq", "zzz");
  }
}
