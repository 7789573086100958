package io.cornerstone.server.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.internal.input.Source;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReloadedTest {
  /** The JDK reports some damaged keys by unchecked exceptions. */
  @Test
  void anUnusableFileNeverReplacesTheOldValue(@TempDir Path directory) throws Exception {
    final Path file = Files.writeString(directory.resolve("file"), "1");
    final Reloaded<Integer> number =
        new Reloaded<>(new Source<>(List.of(file), () -> Integer.parseInt(Files.readString(file))));

    Files.writeString(file, "damaged");
    assertThat(number.get()).isEqualTo(1);
    Files.delete(file);
    assertThat(number.get()).isEqualTo(1);
    Files.writeString(file, "22");
    assertThat(number.get()).isEqualTo(22);
  }
}
