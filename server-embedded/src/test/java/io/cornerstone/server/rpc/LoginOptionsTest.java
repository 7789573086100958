package io.cornerstone.server.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoginOptionsTest {
  @ParameterizedTest
  @CsvSource({"1,2", "4,2", "8,4", "64,32"})
  void halfOfTheCoresHashPasswords(int cores, int threads) {
    assertThat(LoginOptions.threadsFor(cores)).isEqualTo(threads);
  }
}
