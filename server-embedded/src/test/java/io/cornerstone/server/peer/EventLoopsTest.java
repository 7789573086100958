package io.cornerstone.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.netty.shaded.io.netty.util.internal.logging.InternalLoggerFactory;
import io.grpc.netty.shaded.io.netty.util.internal.logging.Slf4JLoggerFactory;
import org.junit.jupiter.api.Test;

class EventLoopsTest {
  /** The application's own gRPC connections use the same factory. */
  @Test
  void leavesTheLoggerFactoryOfNettyAlone() {
    EventLoops.start("test").close();
    assertThat(InternalLoggerFactory.getDefaultFactory()).isInstanceOf(Slf4JLoggerFactory.class);
  }
}
