package io.cornerstone.client.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnreadableValuesTest {
  sealed interface Payment {}

  record Card(String number) implements Payment {}

  record Order(List<Payment> payments) {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
  @JsonSubTypes(@JsonSubTypes.Type(Circle.class))
  sealed interface Shape {}

  record Circle(int radius) implements Shape {}

  record Unlisted(int side) implements Shape {}

  private static <T> List<Codec<T>> codecs(Class<T> type) {
    return List.of(JacksonCodec.of(type), Jackson3Codec.of(type), GsonCodec.of(type));
  }

  private static <T> void assertRefused(Codec<T> codec, T value) {
    for (int i = 0; i < 2; i++) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> codec.encode(value))
          .withMessageContainingAll(
              "UnreadableValuesTest$", "@JsonTypeInfo", "TypeAdapter", "Codec.of");
    }
  }

  @Test
  void anInterfaceWithoutTypeInformationIsRefusedEachTime() {
    codecs(Payment.class).forEach(codec -> assertRefused(codec, new Card("1")));
    codecs(Order.class).forEach(codec -> assertRefused(codec, new Order(List.of(new Card("1")))));
  }

  @Test
  void theRemedyWorksAndEachClassIsChecked() {
    for (Codec<Shape> codec :
        List.of(JacksonCodec.of(Shape.class), Jackson3Codec.of(Shape.class))) {
      assertThat(codec.decode(codec.encode(new Circle(2)))).isEqualTo(new Circle(2));
      assertRefused(codec, new Unlisted(3));
    }
  }

  @Test
  @SuppressWarnings("NullAway") // A caller without null checks.
  void nullIsRefused() {
    for (Codec<Card> codec : codecs(Card.class)) {
      assertThatIllegalArgumentException().isThrownBy(() -> codec.encode(null));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 100})
  void onlyTheFirstValueOfAClassIsDecoded(int values) {
    List<Bytes> decoded = new ArrayList<>();
    Codec<Object> codec = new JsonCodec<>("any", value -> Bytes.of(value.toString()), decoded::add);
    for (int i = 0; i < values; i++) {
      assertThat(codec.encode(i)).isEqualTo(Bytes.of("" + i));
      assertThat(codec.encode("a" + i)).isEqualTo(Bytes.of("a" + i));
    }
    assertThat(decoded).containsExactly(Bytes.of("0"), Bytes.of("a0"));
  }
}
