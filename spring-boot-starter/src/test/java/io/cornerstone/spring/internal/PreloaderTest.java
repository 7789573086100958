package io.cornerstone.spring.internal;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.internal.GrpcClient;
import org.junit.jupiter.api.Test;

class PreloaderTest {
  /** The listener only logs a failure, which would make each start slower without a word. */
  @Test
  void loadsWithoutAFailure() {
    assertThatCode(Preloader.Loader::load).doesNotThrowAnyException();
  }

  @Test
  void leavesNoOpenClient() {
    assertThatThrownBy(() -> GrpcClient.preload().diagnose().join()).hasMessageContaining("closed");
  }
}
