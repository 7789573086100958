package io.cornerstone.recipes.internal.layout;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The notes of the first version are read, and written, as the fixture has them. */
class WaitNoteTest {
  private static final Instant THEN = Instant.ofEpochMilli(1_798_311_600_000L);

  private Bytes stored(String suffix) throws IOException {
    String start = WaitNote.prefix("accounts/9").utf8() + suffix + " | ";
    try (InputStream file = getClass().getResourceAsStream("wait-notes-v1.txt")) {
      return new String(file.readAllBytes(), UTF_8)
          .lines()
          .filter(line -> line.startsWith(start))
          .map(line -> Bytes.of(line.substring(start.length()).replace("\\n", "\n")))
          .findFirst()
          .orElseThrow();
    }
  }

  @Test
  void theNoteOfAThreadIsAlsoAnOrdinaryNote() throws IOException {
    Note note = new Note(RecipeKind.LOCK, new Identity("shop", "anna", "h1", 7, THEN), THEN);
    WaitNote waiter = new WaitNote(List.of("accounts/7", "two\nlines"), 0);

    assertThat(WaitNote.decode(stored("2a-1"))).contains(waiter);
    assertThat(Note.decode(stored("2a-1"))).contains(note);
    assertThat(waiter.encode(Optional.of(note))).isEqualTo(stored("2a-1"));
  }

  @Test
  void theNoteOfARequestWithoutSelfDescription() throws IOException {
    WaitNote waiter = new WaitNote(List.of("accounts/9"), 17);

    assertThat(WaitNote.decode(stored("1f-0"))).contains(waiter);
    assertThat(waiter.encode(Optional.empty())).isEqualTo(stored("1f-0"));
  }

  @Test
  void foreignAndLaterValuesAreNotInterpreted() {
    for (String value : List.of("", "17", "version=2\nrequest=0\n\n", "version=1\nheld.0=a\n\n")) {
      assertThat(WaitNote.decode(Bytes.of(value))).isEmpty();
    }
  }
}
