package io.cornerstone.spring.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.spring.internal.SetupException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.core.env.PropertySource;

class ValuesTest {
  private static PropertySource<?> read(String path, byte[] value) {
    Layer layer = Layer.of(path, "shop", List.of()).get(0);
    KeyValue stored = new KeyValue(Bytes.of(layer.key()), Bytes.of(value), 1, 1, 1, LeaseId.NONE);
    return Values.sources("name", layer, List.of(stored), profiles -> true).get(0);
  }

  private static PropertySource<?> read(String path, String value) {
    return read(path, value.getBytes(UTF_8));
  }

  private static List<byte[]> asPeopleSaveIt(String text) {
    List<byte[]> forms = new ArrayList<>();
    for (String lines :
        List.of(text, text.strip(), text.replace("\n", "\r\n"), text.replace("\n", "\r"))) {
      forms.add(lines.getBytes(UTF_8));
      forms.add(("\uFEFF" + lines).getBytes(UTF_8));
    }
    return forms;
  }

  @Test
  void readsAMarkAndEveryLineEnd() {
    Map.of(
            "a.yaml", "city: Köln\n# Größe\nsize: 2\n",
            "a.json", "{\n\t\"city\": \"Köln\",\n\t\"size\": 2\n}\n",
            "a.properties", "city=K\\\n  öln\n# Größe\nsize=2\n")
        .forEach((path, text) -> {
          for (byte[] form : asPeopleSaveIt(text)) {
            assertThat(read(path, form).getProperty("city")).hasToString("Köln");
            assertThat(read(path, form).getProperty("size")).hasToString("2");
          }
        });
    for (byte[] form : asPeopleSaveIt("Köln\n")) {
      assertThat(read("config/city", form).getProperty("city")).isEqualTo("Köln");
    }
  }

  @Test
  void refusesOtherEncodingsAndNamesTheKey() {
    for (String path : List.of("a.yaml", "a.properties", "config/city")) {
      for (Charset charset : List.of(ISO_8859_1, UTF_16LE, UTF_16BE)) {
        assertThatThrownBy(() -> read(path, "city: Köln".getBytes(charset)))
            .isInstanceOf(SetupException.class)
            .hasMessageEndingWith(path + " is not UTF-8: save it as UTF-8");
      }
    }
  }

  @Test
  void keepsEscapesAndAllOfUnicodeInProperties() {
    PropertySource<?> source = read("a.properties", "a=東京😀\nb=\\u00e9\\é\\\\é");

    assertThat(source.getProperty("a")).isEqualTo("東京😀");
    assertThat(source.getProperty("b")).isEqualTo("éé\\é");
  }

  @Test
  void keepsAValueOfSeveralLinesAsItIs() {
    assertThat(read("pem", "a\nb\n").getProperty("pem")).isEqualTo("a\nb\n");
    assertThat(read("empty", "").getProperty("empty")).isEqualTo("");
  }

  @Test
  void refusesWhatItWouldMisread() {
    assertThatThrownBy(() -> read("a.yaml", "size=2")).hasMessageContaining("not a mapping");
    assertThatThrownBy(() -> read("a.yaml", "- a\n- b")).hasMessageContaining("not a mapping");
    assertThatThrownBy(() -> read("a.yaml", "a: 1\na: 2")).hasMessageContaining("duplicate key");
    assertThatThrownBy(() -> read("a.properties", "a=1".getBytes(Charset.forName("UTF-32LE"))))
        .hasMessageContaining("save it as UTF-8");
    assertThatThrownBy(() -> read("a.yaml", "spring.profiles.active: dev"))
        .hasMessageContaining("has no effect here");
    assertThatThrownBy(() -> read("a[.toml]", "")).hasMessageContaining("unknown format");
  }
}
