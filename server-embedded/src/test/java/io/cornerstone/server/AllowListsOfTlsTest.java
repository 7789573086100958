package io.cornerstone.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

class AllowListsOfTlsTest {
  private static final TlsConfig NAMES = TlsConfig.DEFAULT.withAllowedNames(Set.of("name"));
  private static final TlsConfig HOSTS = TlsConfig.DEFAULT.withAllowedHosts(Set.of("host"));

  @Test
  void anEmptySetKeepsTheOtherList() {
    assertThat(NAMES.withAllowedHosts(Set.of()).allowedNames()).containsExactly("name");
    assertThat(HOSTS.withAllowedNames(Set.of()).allowedHosts()).containsExactly("host");
  }

  @Test
  void anEmptySetClearsItsOwnList() {
    assertThat(NAMES.withAllowedNames(Set.of()).allowedNames()).isEmpty();
    assertThat(HOSTS.withAllowedHosts(Set.of()).allowedHosts()).isEmpty();
  }

  @Test
  void aListWithEntriesReplacesTheOther() {
    assertThat(NAMES.withAllowedHosts(Set.of("host")).allowedNames()).isEmpty();
    assertThat(HOSTS.withAllowedNames(Set.of("name")).allowedHosts()).isEmpty();
  }
}
