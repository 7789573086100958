package io.cornerstone.cli.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.cli.flags.FlagType.BadValueException;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UrlParserTest {
  @Test
  void aListIsSplitAtCommas() {
    assertThat(UrlParser.parseList("http://localhost:2379, https://[::1]:0"))
        .containsExactly(URI.create("http://localhost:2379"), URI.create("https://[::1]:0"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "foo | URL scheme must be http, https, unix, or unixs: foo",
        "'' | URL scheme must be http, https, unix, or unixs:",
        "ftp://h:1 | URL scheme must be http, https, unix, or unixs: ftp://h:1",
        "localhost:2379 | URL scheme must be http, https, unix, or unixs: localhost:2379",
        "unix:///p | \"unix:///p\" must be \"host:port\" (missing port in address)",
        "unixs://p | \"unixs://p\" must be \"host:port\" (missing port in address)",
        "unix://h:1/p | URL must not contain a path: unix://h:1/p",
        "http://h | URL has no port: http://h (expected http://host:port)",
        "http://h: | URL has no port: http://h: (expected http://host:port)",
        "http://[::1] | URL has no port: http://[::1] (expected http://host:port)",
        "http://h:1/ | URL must not contain a path: http://h:1/",
        "http://h:1/a | URL must not contain a path: http://h:1/a",
        "http://h:70000 | \"http://h:70000\" is not a URL of the form http://host:port",
        "http://h:x | \"http://h:x\" is not a URL of the form http://host:port",
        "http://:2379 | \"http://:2379\" is not a URL of the form http://host:port",
        "http://u@h:1 | \"http://u@h:1\" is not a URL of the form http://host:port",
        "http://h:1?q | \"http://h:1?q\" is not a URL of the form http://host:port",
        "http:// | \"http://\" is not a URL of the form http://host:port",
        "http:h:1 | \"http:h:1\" is not a URL of the form http://host:port",
        "https://fd00::7:2380 | \"https://fd00::7:2380\" is not a URL of the form http://host:port;"
            + " put an IPv6 address in brackets, as in [::1]:2380",
        "http://a b:1 | \"http://a b:1\" is not a URL of the form http://host:port; it"
            + " contains a space or a semicolon: separate endpoints with commas",
      })
  void aMalformedUrlIsExplained(String text, String message) {
    assertThatThrownBy(() -> UrlParser.parseList(text))
        .isInstanceOf(BadValueException.class)
        .extracting(e -> String.valueOf(e.getMessage()).strip())
        .isEqualTo(message);
  }

  @Test
  void acceptsSocketFilesOfMembers() {
    URI url = URI.create("unix://localhost:1");
    assertThat(UrlParser.parseListenList("unix://localhost:1,unixs://p.sock:2"))
        .containsExactly(url, URI.create("unixs://p.sock:2"));
    assertThat(UrlParser.parseMembers("a=unix://localhost:1")).containsEntry("a", List.of(url));
    assertThatThrownBy(() -> UrlParser.parseClientList("unixs://localhost:1"))
        .hasMessageContaining("unixs is not supported for clients");
  }

  @ParameterizedTest
  @ValueSource(strings = {"http://127.0.0.1:1", "http://localhost:1", "http://[::]:1"})
  void listenersTakeAddresses(String text) {
    assertThat(UrlParser.parseListenList(text)).containsExactly(URI.create(text));
  }

  @Test
  void listenersTakeNoNames() {
    assertThatThrownBy(() -> UrlParser.parseListenList("http://example.com:1"))
        .isInstanceOf(BadValueException.class)
        .hasMessageContaining("expected IP in URL for binding (http://example.com:1)");
  }

  @Test
  void aMemberMayHaveSeveralUrls() {
    assertThat(UrlParser.parseMembers("a=http://h:1,b=http://h:2,a=http://h:3"))
        .containsEntry("a", List.of(URI.create("http://h:1"), URI.create("http://h:3")))
        .containsEntry("b", List.of(URI.create("http://h:2")))
        .hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        ",a=http://h:1,,b=http://h:2,",
        "a=http://h:1, , b=http://h:2, ",
        "a=http://h:1,\r\nb=http://h:2,\r\n",
        "\"a=http://h:1,b=http://h:2,\"",
        "a=http://h:1 b=http://h:2,"
      })
  void aClusterMayHaveEmptyParts(String text) {
    assertThat(UrlParser.parseMembers(text))
        .isEqualTo(UrlParser.parseMembers("a=http://h:1,b=http://h:2"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "http://h:1 | \"http://h:1\" is not of the form name=http://host:port (separated by"
            + " commas)",
        "=http://h:1 | \"=http://h:1\" is not of the form name=http://host:port (separated by"
            + " commas)",
        "'' | must list at least one member, as name=http://host:port",
        ", , | must list at least one member, as name=http://host:port",
        "a=http://h:1,a=http://h:1 | member a is listed twice with http://h:1",
        "a=http://h:1,b=http://h:1 | members a and b have the same URL http://h:1",
      })
  void aMalformedClusterIsExplained(String text, String message) {
    assertThatThrownBy(() -> UrlParser.parseMembers(text))
        .isInstanceOf(BadValueException.class)
        .hasMessage(message);
  }
}
