package io.cornerstone.client.json;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.gson.Gson;
import com.google.gson.reflect.TypeToken;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class CodecsTest {
  record Order(String item, int count) {}

  private static final Order ORDER = new Order("größe", 2);
  private static final String JSON = "{\"item\":\"größe\",\"count\":2}";
  private static final List<Codec<Order>> CODECS =
      List.of(
          JacksonCodec.of(Order.class), Jackson3Codec.of(Order.class), GsonCodec.of(Order.class));

  @Test
  void allLibrariesWriteTheSameJsonAndReadItAsEditorsAndNewerVersionsSaveIt() {
    for (Codec<Order> codec : CODECS) {
      assertThat(codec.encode(ORDER).utf8()).isEqualTo(JSON);
      for (String text :
          List.of(JSON, "\uFEFF" + JSON + "\r\n", JSON.replace("}", ",\"added\":1}"))) {
        assertThat(codec.decode(Bytes.of(text))).isEqualTo(ORDER);
      }
    }
  }

  @Test
  void badInputIsRefusedWithTheNameOfTheType() {
    for (Codec<Order> codec : CODECS) {
      for (String text : List.of("", "null", "{", "[1]", JSON, "{\"count\":2} {}")) {
        assertThatIllegalArgumentException()
            .as(text)
            .isThrownBy(() -> codec.decode(Bytes.of(text.getBytes(ISO_8859_1))))
            .withMessageContaining("CodecsTest$Order");
      }
    }
  }

  @Test
  void genericTypesKeepTheirArguments() {
    List<Codec<List<Order>>> codecs =
        List.of(
            JacksonCodec.of(
                new com.fasterxml.jackson.databind.ObjectMapper(),
                new com.fasterxml.jackson.core.type.TypeReference<List<Order>>() {}),
            Jackson3Codec.of(
                new tools.jackson.databind.ObjectMapper(),
                new tools.jackson.core.type.TypeReference<List<Order>>() {}),
            GsonCodec.of(new Gson(), new TypeToken<List<Order>>() {}));
    for (Codec<List<Order>> codec : codecs) {
      assertThat(codec.decode(codec.encode(List.of(ORDER)))).containsExactly(ORDER);
    }
  }

  @Test
  void aCheckedExceptionBecomesTheCause() {
    IOException planted = new IOException("planted");
    Codec<String> codec =
        Codec.ofChecked(
            text -> Bytes.of(text),
            bytes -> {
              throw planted;
            });
    Bytes encoded = codec.encode("x");
    assertThat(encoded.utf8()).isEqualTo("x");
    assertThatIllegalArgumentException().isThrownBy(() -> codec.decode(encoded)).withCause(planted);
  }
}
