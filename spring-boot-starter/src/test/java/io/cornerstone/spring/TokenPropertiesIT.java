package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.testkit.host.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The properties for tokens of another issuer. */
class TokenPropertiesIT {
  private static final String TOKEN =
      "eyJhbGciOiJIUzI1NiJ9.eyJ1c2VybmFtZSI6ImFubmEifQ.c2lnbmF0dXJl";

  @Test
  void theClientGetsATokenOrItsFile(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("token"), TOKEN + "\n");
    for (String property : new String[] {"token=" + TOKEN, "token-file=" + file}) {
      Contexts.bare()
          .withPropertyValues(
              "cornerstone.endpoints=127.0.0.1:" + Ports.free(), "cornerstone." + property)
          .run(context ->
              assertThat(context.getBean(Client.class).config().tokenSupplier().map(Supplier::get))
                  .contains(TOKEN));
    }
  }

  @Test
  void aMistakeEndsTheStartWithoutShowingTheToken() {
    assertRefused("set only one", "cornerstone.token=" + TOKEN, "cornerstone.username=anna");
    assertRefused("contains a token", "cornerstone.token-file=" + TOKEN);
    assertRefused("contains a space", "cornerstone.token=" + TOKEN + " x");
  }

  private static void assertRefused(String reason, String... properties) {
    Contexts.bare()
        .withPropertyValues(properties)
        .run(context ->
            assertThat(Contexts.analysisOf(context)).contains(reason).doesNotContain("eyJ"));
  }
}
