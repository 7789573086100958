package io.cornerstone.internal.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReloadedTest {
  private final List<String> lines = new ArrayList<>();

  /** The JDK reports some damaged keys by unchecked exceptions. */
  @Test
  void anUnusableFileNeverReplacesTheOldValue(@TempDir Path directory) throws Exception {
    final Path file = Files.writeString(directory.resolve("file"), "1");
    final Reloaded<Integer> number =
        new Reloaded<>(
            new Source<>(List.of(file), () -> Integer.parseInt(Files.readString(file))),
            lines::add,
            lines::add);

    Files.writeString(file, "damaged");
    assertThat(number.get()).isEqualTo(1);
    Files.delete(file);
    assertThat(number.get()).isEqualTo(1);
    Files.writeString(file, "22");
    assertThat(number.get()).isEqualTo(22);
  }

  @Test
  void anUnreadableFileIsTriedAgainButReportedOnce(@TempDir Path directory) throws Exception {
    final Path file = Files.writeString(directory.resolve("file"), "1");
    final AtomicBoolean isReadable = new AtomicBoolean(true);
    final Source.Reader<String> reader =
        () -> {
          if (!isReadable.get()) {
            throw new AccessDeniedException(file.toString());
          }
          return Files.readString(file);
        };
    final Reloaded<String> text =
        new Reloaded<>(new Source<>(List.of(file), reader), lines::add, lines::add);

    isReadable.set(false);
    Files.writeString(file, "22");
    assertThat(List.of(text.get(), text.get())).containsOnly("1");
    assertThat(lines).singleElement().asString().startsWith("cannot reload");
    isReadable.set(true);
    assertThat(text.get()).isEqualTo("22");
  }
}
