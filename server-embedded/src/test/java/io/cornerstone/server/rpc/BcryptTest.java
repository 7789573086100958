package io.cornerstone.server.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BcryptTest {
  private static final String OF_EMPTY = "vi4ETkDJq93v/sFaobqIUeXNYbx7KRZ/Ql8UVlP11NmFWg1UowfCG";

  /** Made by at.favre.lib:bcrypt 0.10.2, as the hashes in older data directories. */
  private static final Map<String, String> STORED =
      Map.of(
          "",
          "$2a$04$" + OF_EMPTY,
          "secret",
          "$2a$10$S44oEkSH8oF8nWiKidPWZ.7k32n4xAjyXA1ySX.E1znWdzGzs6jZi",
          "größe-密码",
          "$2a$04$rA5iNCEvg1.XhVpGzKSBc.u5O.2NDyhhZ1CCmEXJ4NidnzmLiw9Ge",
          "a\0b",
          "$2a$04$5VmfomcNFS2cvq0j5GV01OfgEc19uOGdKV2LYaMQnCJjzmVwm4lfK",
          "x".repeat(71),
          "$2a$04$mj71H5GxqgoJg2M9If7zg.fhzVQvmpfY7UcDYvz2Rwzyj1CHz4pF2",
          "x".repeat(72),
          "$2a$04$LgCOYrxszRtaWb50j1nSk.aMpT5NZHq2ojrH30.GTg3zx7Gqw0EMW");

  @Test
  void checksTheHashesOfAnotherImplementation() {
    STORED.forEach((password, hash) -> {
      assertThat(Bcrypt.matches(password, hash)).as(password).isTrue();
      assertThat(Bcrypt.matches("y" + password, hash)).as(password).isFalse();
    });
  }

  @Test
  void ignoresOnlyTheBytesAfterThe72nd() {
    String hash = Bcrypt.hash("x".repeat(72), 4);
    assertThat(Bcrypt.matches("x".repeat(72) + "more", hash)).isTrue();
    assertThat(Bcrypt.matches("x".repeat(71), hash)).isFalse();
  }

  @Test
  void saltsEachHash() {
    String hash = Bcrypt.hash("secret", 5);
    assertThat(hash).startsWith("$2a$05$").hasSize(60).isNotEqualTo(Bcrypt.hash("secret", 5));
    assertThat(Bcrypt.matches("secret", hash)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"$2b$04$", "$2x$04$", "$2y$04$"})
  void acceptsOtherVersions(String prefix) {
    assertThat(Bcrypt.matches("", prefix + OF_EMPTY)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "$2a$03$", "$2a$32$", "$2a$99$", "$2c$04$", "$2a$04$!", "$2a$4$"})
  void malformedHashesMatchNothing(String prefix) {
    assertThat(Bcrypt.matches("", prefix + OF_EMPTY)).isFalse();
    assertThat(Bcrypt.matches("", prefix)).isFalse();
  }
}
