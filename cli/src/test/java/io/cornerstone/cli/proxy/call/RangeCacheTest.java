package io.cornerstone.cli.proxy.call;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.cornerstone.cli.proxy.upstream.Caller;
import io.cornerstone.protocol.wire.RangeResponse;
import io.cornerstone.protocol.wire.ResponseHeader;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RangeCacheTest {
  private static final byte[] AT_5 =
      RangeResponse.newBuilder()
          .setHeader(ResponseHeader.newBuilder().setRevision(5))
          .build()
          .toByteArray();

  private long now;
  private final RangeCache cache = new RangeCache(Duration.ofNanos(100), () -> now, Long.MAX_VALUE);

  @Test
  void theAgeCountsFromTheRequest() {
    RangeCache.Ticket ticket = cache.ticket();
    now = 99;
    cache.put(key(1), ticket, AT_5);
    assertThat(cache.get(key(1), 5)).isEqualTo(AT_5);

    now = 100;
    assertThat(cache.get(key(1), 5)).isNull();
  }

  @Test
  void aResponseThatWasUnderWayDuringAnInvalidationIsNotKept() {
    RangeCache.Ticket ticket = cache.ticket();
    cache.clear();
    cache.put(key(1), ticket, AT_5);

    assertThat(cache.get(key(1), 5)).isNull();
  }

  @Test
  void theLeastRecentlyUsedResponsesMakeRoom() {
    byte[] large = new byte[RangeCache.BYTES_MAX / 16];
    for (int i = 0; i < 20; i++) {
      cache.put(key(i), cache.ticket(), large);
      assertThat(cache.get(key(0), 0)).isSameAs(large);
    }

    assertThat(cache.size()).isEqualTo(15);
    assertThat(cache.get(key(1), 0)).isNull();
  }

  private static RangeCache.Key key(int number) {
    return new RangeCache.Key(new Caller(null, false), ByteString.copyFromUtf8("" + number));
  }
}
