package io.cornerstone.cli.settings;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.flags.ConfigFile;
import io.cornerstone.cli.flags.FlagValues;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A key of a section for security, and the top-level key of the same flag. */
class SecuritySectionsTest {
  /** The last two values count if the section comes first, and if it comes last. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          client | trusted-ca-file  | trusted-ca-file       | ca    | ''    | ca   | ca
          client | trusted-ca-file  | trusted-ca-file       | ca    | other | ca   | ca
          client | trusted-ca-file  | trusted-ca-file       | ''    | ca    | ca   | ca
          peer   | trusted-ca-file  | peer-trusted-ca-file  | ca    | ''    | ca   | ca
          peer   | cert-file        | peer-cert-file        | own   | other | own  | own
          client | client-cert-auth | client-cert-auth      | true  | false | true | true
          client | client-cert-auth | client-cert-auth      | false | true  | true | false
          peer   | client-cert-auth | peer-client-cert-auth | true  | false | true | true
          peer   | client-cert-auth | peer-client-cert-auth | false | true  | true | false
          client | auto-tls         | auto-tls              | false | true  | false | false
          peer   | allowed-cn       | peer-cert-allowed-cn  | [a]   | [b]   | a    | a
          peer   | allowed-cn       | peer-cert-allowed-cn  | [a]   | ['']  | a    | a
          peer | skip-client-san-verification | peer-skip-client-san-verification | no | yes | false | false
          """)
  void theSectionCountsAndAWarningNamesBothLines(
      String port,
      String key,
      String flag,
      String inSection,
      String atTop,
      String ifFirst,
      String ifLast) {
    String section = "%s-transport-security: {%s: %s}\n".formatted(port, key, inSection);
    String top = flag + ": " + atTop + "\n";
    assertThat(text(parse(section + top), flag)).isEqualTo(ifFirst);
    assertThat(text(parse(top + section), flag)).isEqualTo(ifLast);
    for (String file : new String[] {section + top, top + section}) {
      assertThat(parse(file).warnings()).singleElement().asString().contains("line 1", "line 2");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cert-file: c          | peer-trusted-ca-file  | ca
          trusted-ca-file: ~    | peer-trusted-ca-file  | ca
          trusted-ca-file: ca   | peer-trusted-ca-file  | ca
          client-cert-auth: yes | peer-client-cert-auth | true
          allowed-cn: []        | peer-cert-allowed-cn  | a
          """)
  void aTopLevelKeyWorksAloneOrWithTheSameValue(String entry, String flag, String value) {
    FlagValues values =
        parse("%s: %s\npeer-transport-security: {%s}".formatted(flag, value, entry));
    assertThat(text(values, flag)).isEqualTo(value);
    assertThat(values.warnings()).isEmpty();
  }

  private static FlagValues parse(String text) {
    return ConfigFile.parse(ServerFlags.table(), text);
  }

  private static String text(FlagValues values, String flag) {
    return requireNonNull(values.given().get(flag)).text();
  }
}
