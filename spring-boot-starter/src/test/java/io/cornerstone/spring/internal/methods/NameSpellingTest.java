package io.cornerstone.spring.internal.methods;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NameSpellingTest {
  private final NameSpelling spelling =
      new NameSpelling(true, 2, List.of("id", "order"), Set.of("shop.region", "user")::contains);

  @ParameterizedTest
  @CsvSource({
    "accounts/#id, accounts/#{#id}",
    "accounts:#id:balance, accounts:#{#id}:balance",
    "accounts#id, accounts#{#id}",
    "accounts-#misspelled, accounts-#{#misspelled}",
    "accounts#p0, accounts#{#p0}",
    "orders/#order.lines[0].id(), orders/#{#order.lines[0].id()}",
    "#{#id}/#order, #{#id}/#{#order}",
    "{#id}, #{#id}",
    "{#id + 1}, #{#id + 1}",
    "accounts/{id}, accounts/#{#id}",
    "accounts/{{ order.id }}, accounts/#{#order.id}",
    "accounts/#{id}, accounts/#{#id}",
    "accounts/$id-lock, accounts/#{#id}-lock",
    "accounts/{1}, accounts/#{#p1}",
    "accounts/{}/{}, accounts/#{#p0}/#{#p1}",
    "accounts/%s/%d, accounts/#{#p0}/#{#p1}",
    "{shop.region}/stock, ${shop.region}/stock",
    "$shop.region/stock, ${shop.region}/stock"
  })
  void correctsTheSyntaxOfOtherLibraries(String written, String meant) {
    assertThat(spelling.correct(written)).isEqualTo(meant);
    String literal = spelling.literal(written);
    assertThat(spelling.correct(literal)).isEqualTo(literal);
  }

  @Test
  void theLiteralFormKeepsExpressionsAndFieldsOfTheBean() {
    assertThat(spelling.literal("#{#id}/{order}/#{id}"))
        .isEqualTo("#{#id}/#{'{order}'}/#{#root.id}");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "order#123",
        "task#",
        "Report#run",
        "{user}:cart",
        "Outer$Inner",
        "accounts:id",
        "100%safe",
        "{7}",
        "accounts/#{#id}",
        "#{@names.of(#id)}/#{region}",
        "#{ {#id, #order}[0] }",
        "#{'a/' + #order.id}"
      })
  void leavesLiteralsAndExpressionsAlone(String name) {
    assertThat(spelling.correct(name)).isEqualTo(name);
  }

  @Test
  void takesAnyWordForAnArgumentIfTheirNamesAreUnknown() {
    NameSpelling unnamed = new NameSpelling(true, 1, null, name -> false);
    assertThat(unnamed.correct("accounts/{id}/#{region}")).isEqualTo("accounts/#{#id}/#{region}");
  }

  @Test
  void leavesAHashAloneInAPlainNameIfTheArgumentsAreUnknown() {
    NameSpelling unnamed = new NameSpelling(false, 1, null, name -> false);
    assertThat(unnamed.correct("chat/#general")).isEqualTo("chat/#general");
  }
}
