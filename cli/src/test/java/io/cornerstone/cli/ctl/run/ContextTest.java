package io.cornerstone.cli.ctl.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.ctl.print.Fields;
import io.cornerstone.cli.ctl.print.Text;
import io.cornerstone.cli.ctl.print.View;
import io.cornerstone.client.fake.Eventually;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ContextTest {
  /** The watchers of {@code watch -i} print from several threads. */
  @Test
  void anotherThreadDoesNotPrintBetweenThePartsOfAResponse() throws Exception {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Console console =
        Console.of(
            InputStream.nullInputStream(), new PrintStream(out, true, UTF_8), System.err, Map.of());
    try (Context context = new Context(console, new GlobalOptions(), List.of())) {
      Thread other = new Thread(() -> context.printLine("other"));
      context.show(
          new View() {
            @Override
            public void simple(Text text) {
              text.line("x".repeat(100_000));
              other.start();
              Eventually.holds(() -> other.getState() == Thread.State.BLOCKED || !other.isAlive());
              text.line("end");
            }

            @Override
            public String json() {
              throw new AssertionError();
            }

            @Override
            public void fields(Fields fields) {}
          });
      other.join();
    }

    assertThat(out.toString(UTF_8).replace("x", "")).isEqualTo("\nend\nother\n");
  }
}
