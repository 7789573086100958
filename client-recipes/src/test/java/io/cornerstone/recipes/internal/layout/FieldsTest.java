package io.cornerstone.recipes.internal.layout;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class FieldsTest {
  @Test
  void anyTextComesBackAndCannotForgeAField() {
    for (String text : List.of("", " ", "\n", "\n\n", "a\n b", "a\nfirst=2", "a\\nb", "\r\n=")) {
      Fields fields = new Fields().with("first", 1).with("text", text);
      for (Bytes value : List.of(fields.encode(), fields.encodeVersioned())) {
        assertThat(Fields.decode(value, read -> List.of(read.text("first"), read.text("text"))))
            .contains(List.of("1", text));
      }
    }
  }

  @Test
  void aNoteIsWrittenAsIn020() {
    Identity identity = new Identity("", "shop\\n1\nwest", "web-1", 7, Instant.ofEpochMilli(5));

    assertThat(new Note(RecipeKind.LOCK, identity, Instant.ofEpochMilli(9)).encode().utf8())
        .isEqualTo(
            "kind=lock\ninstance=shop\\n1 west\nhost=web-1\nprocess=7\nstarted=5\nrequested=9");
  }
}
