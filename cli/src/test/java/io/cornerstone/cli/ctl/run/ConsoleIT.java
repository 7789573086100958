package io.cornerstone.cli.ctl.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConsoleIT {
  @Test
  void aCommandThatIsStoppedBeforeItsOutputIsReadEndsWithTheCodeOfTheSignal() throws IOException {
    PrintStream out = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
    Console console = Console.of(InputStream.nullInputStream(), out, out, Map.of());
    console.requestStop();

    assertThat(console.run(List.of("sleep", "60"), Map.of())).isEqualTo(143);
  }
}
