package io.cornerstone.cli.ctl.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class SourceTest {
  @Test
  void ignoresSpacesAndQuotesAroundServers() {
    try (Source source = Source.of("\"127.0.0.1:1 , 127.0.0.1:2 /a b\"\r", "")) {
      assertThat(source.root()).isEqualTo("/a b");
    }
  }

  @Test
  void needsAServer() {
    assertThatThrownBy(() -> Source.of(" , /a", "")).hasMessageContaining("host:2181");
  }
}
