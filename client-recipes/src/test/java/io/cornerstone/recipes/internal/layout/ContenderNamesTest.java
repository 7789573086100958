package io.cornerstone.recipes.internal.layout;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContenderNamesTest {
  private static final Bytes PREFIX = Bytes.of("a/");

  @ParameterizedTest
  @CsvSource({
    "a/1f, 31, true", // etcd's own lock
    "a/1f-0, 31, true",
    "a/1f-12, 31, true",
    "a/-1f, -31, true", // etcd's own lock with a negative lease id
    "a/ffffffffffffffe1-0, -31, true",
    "a/-8000000000000000, -9223372036854775808, true",
    "a/1f, 0, false", // data with a number as its name
    "a/1f, 32, false",
    "a/x, 31, false",
    "a/1f/2, 31, false",
    "a/b/1f-0, 31, false", // lock a/b
    "a/1f-0/1f-1, 31, false", // lock a/1f-0
    "a/1f-, 31, false",
    "a/1f0, 31, false",
    "a/, 31, false",
    "b/1f-0, 31, false"
  })
  void aContenderIsAttachedToTheLeaseInItsName(String key, long lease, boolean isContender) {
    KeyValue kv = new KeyValue(Bytes.of(key), Bytes.EMPTY, 7, 7, 1, new LeaseId(lease));
    assertThat(ContenderNames.isContender(PREFIX, kv)).isEqualTo(isContender);
    if (isContender) {
      assertThat(ContenderNames.leaseInName(kv.key())).isEqualTo(kv.lease());
    }
  }
}
