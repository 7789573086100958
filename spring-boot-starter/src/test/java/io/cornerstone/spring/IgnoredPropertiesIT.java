package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.testkit.host.Ports;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** Properties that look like a protection, but have no effect. The application still starts. */
@ExtendWith(OutputCaptureExtension.class)
class IgnoredPropertiesIT {
  private static final String WITHOUT_JOIN = "accepted-secret has no effect";
  private static final String NEXT_SECRET = "embedded.accepted-secret=hush-0123456789-0123456789";

  private static void start(ApplicationContextRunner runner, String... settings) {
    runner
        .withPropertyValues(
            Stream.of(settings).map(setting -> "cornerstone." + setting).toArray(String[]::new))
        .run(context -> assertThat(context).hasNotFailed());
  }

  @Test
  void isQuietForAMemberThatIsOff(CapturedOutput log) {
    start(Contexts.withoutCluster(), "embedded.enabled=false", NEXT_SECRET);
    assertThat(log.getAll()).doesNotContain(WITHOUT_JOIN);
  }

  @Test
  void warnsOfAnAcceptedSecretOnlyWithoutJoin(CapturedOutput log) {
    ApplicationContextRunner member = Contexts.embedded();
    start(member, "embedded.accepted-secret=");
    start(
        member,
        NEXT_SECRET,
        "embedded.secret=hush-9876543210-9876543210",
        "embedded.join=127.0.0.1:" + Ports.free());
    assertThat(log.getAll()).doesNotContain(WITHOUT_JOIN);

    start(member, NEXT_SECRET);
    assertThat(log.getAll()).containsOnlyOnce(WITHOUT_JOIN).doesNotContain("hush");
  }
}
