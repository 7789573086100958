package io.cornerstone.client.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.internal.address.Address;
import io.cornerstone.client.internal.address.EndpointSpec;
import io.cornerstone.client.internal.retry.Failure;
import io.cornerstone.protocol.StatusCode;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class OutageLogTest {
  @Test
  void anInstanceWithoutAMemberIsNoOutage() {
    assertThat(logOfOutage(EndpointSpec.parseAddress("http://127.0.0.1:1")))
        .contains("is unreachable");
    assertThat(logOfOutage(Address.LOCAL)).doesNotContain("endpoint local");
  }

  private static String logOfOutage(Address address) {
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    PrintStream before = System.err;
    System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
    try {
      OutageLog outages = new OutageLog(address);
      outages.failed(0, Failure.of(false, StatusCode.UNAVAILABLE, "absent"), true);
    } finally {
      System.setErr(before);
    }
    return log.toString(StandardCharsets.UTF_8);
  }
}
