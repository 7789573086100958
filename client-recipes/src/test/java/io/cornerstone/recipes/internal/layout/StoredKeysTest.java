package io.cornerstone.recipes.internal.layout;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.recipes.internal.layout.PartitionKeys.Member;
import io.cornerstone.recipes.internal.layout.PartitionKeys.Owner;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The keys of the first version are read, and written, as the fixture has them. */
class StoredKeysTest {
  private static final Instant THEN = Instant.ofEpochMilli(1_798_311_600_000L);

  private final List<KeyValue> stored;
  private final PartitionKeys keys = new PartitionKeys("tenants");

  StoredKeysTest() throws IOException {
    try (InputStream file = getClass().getResourceAsStream("keys-v1.txt")) {
      stored =
          new String(file.readAllBytes(), UTF_8)
              .lines()
              .filter(line -> !line.startsWith("#"))
              .map(line -> line.split(" \\| ?", -1))
              .map(cells -> kv(cells[0], cells[1], Long.parseLong(cells[2]), cells[3]))
              .toList();
    }
  }

  private static KeyValue kv(String key, String lease, long revision, String value) {
    return new KeyValue(
        Bytes.of(key),
        Bytes.of(value.replace("\\n", "\n")),
        revision,
        revision,
        1,
        new LeaseId(Long.parseLong(lease, 16)));
  }

  private Bytes valueOf(Bytes key) {
    return stored.stream().filter(kv -> kv.key().equals(key)).findFirst().orElseThrow().value();
  }

  @Test
  void partitions() {
    List<Member> members = keys.membersAmong(stored);
    assertThat(members).extracting(Member::instance).containsExactly("anna", "bert");
    assertThat(members).extracting(Member::count).containsOnly(3);
    assertThat(valueOf(members.get(0).key())).isEqualTo(PartitionKeys.memberValue(3, "anna"));
    assertThat(stored.stream().flatMap(kv -> keys.owner(kv).stream()))
        .containsExactly(
            new Owner(3, 0, new LeaseId(0x2a), 6),
            new Owner(3, 1, new LeaseId(0x2a), 6),
            new Owner(3, 2, new LeaseId(0x1f), 10));
    assertThat(valueOf(keys.ownerKey(3, 2))).isEqualTo(PartitionKeys.ownerValue("bert"));
    assertThat(valueOf(keys.checkpointKey(3, 1)).utf8()).isEqualTo("offset 17");
    assertThat(stored).filteredOn(kv -> keys.membersAndOwners().contains(kv.key())).hasSize(5);
    assertThat(PartitionKeys.nameOf(keys.checkpointKey(3, 1))).contains("tenants");
  }

  @Test
  void failingPartitions() {
    Bytes value = valueOf(keys.failuresKey(new LeaseId(0x2a)));
    String text = "java.io.IOException: down\ncaused by java.net.ConnectException";
    PartitionFailures failures =
        new PartitionFailures(
            List.of(0, 1),
            List.of(new PartitionFailures.LastError(1, 4, THEN, THEN.plusSeconds(7), text)));
    assertThat(PartitionFailures.decode(value)).contains(failures);
    assertThat(failures.encode()).isEqualTo(value);
  }

  @Test
  void aConversionOfCheckpoints() {
    CheckpointConversion progress = new CheckpointConversion(3, 4, 64, 50);
    assertThat(CheckpointConversion.decode(valueOf(keys.conversionKey()))).contains(progress);
    assertThat(progress.encode()).isEqualTo(valueOf(keys.conversionKey()));
    assertThat(stored.stream().flatMap(kv -> keys.checkpoint(kv).stream()))
        .containsExactly(new PartitionKeys.Saved(3, 1, 9));
  }

  @Test
  void aLimiter() {
    Bytes value = valueOf(LimiterState.key("partner-api"));
    LimiterState state = LimiterState.decode(value).orElseThrow();
    assertThat(state.rate()).isEqualTo(new Rate(100, Duration.ofSeconds(1), 100));
    assertThat(state.available(THEN)).isEqualTo(50);
    assertThat(state.encode()).isEqualTo(value);
    assertThat(value)
        .isLessThan(LimiterState.above(state.spentNanos()))
        .isGreaterThan(LimiterState.above(state.spentNanos() - 1));
  }

  @Test
  void workThatHasRun() {
    Bytes value = valueOf(OnceRecord.key("migrations/7"));
    assertThat(OnceRecord.decode(value)).contains(new OnceRecord("anna", THEN));
    assertThat(new OnceRecord("anna", THEN).encode()).isEqualTo(value);
  }

  @Test
  void theTallyAndATombstoneAreNeitherMembersNorInstances() {
    Bytes barrier = Bytes.of("steps/7/");
    ServiceKeys service = new ServiceKeys(Bytes.of("steps/"));
    assertThat(stored)
        .filteredOn(kv -> kv.key().startsWith(barrier))
        .noneMatch(kv -> ContenderNames.range(barrier).contains(kv.key()))
        .allMatch(kv -> service.isOfAnotherRecipe(kv, Optional.empty()))
        .map(kv -> kv.key().substring(barrier.size()).utf8())
        .containsExactly(KeyParts.tombstone("2a-1"), KeyParts.TALLY);
  }

  @Test
  void foreignAndLaterValuesAreNotInterpreted() {
    for (String value :
        List.of(
            "",
            "17",
            "version=2\ncount=3\n\n",
            "version=1\ncount=3",
            "version=1\ncount=-1\nspent=x\n\n")) {
      assertThat(LimiterState.decode(Bytes.of(value))).isEmpty();
      assertThat(OnceRecord.decode(Bytes.of(value))).isEmpty();
      assertThat(PartitionFailures.decode(Bytes.of(value))).isEmpty();
      assertThat(keys.member(kv("tenants!partitions/members/1f-0", "1f", 2, value)))
          .map(Member::count)
          .contains(0);
    }
    for (String end : List.of("0003/0003", "0003/000x", "0003-0001", "0003/00001", "x")) {
      assertThat(keys.owner(kv("tenants!partitions/owners/" + end, "1f", 2, ""))).isEmpty();
    }
  }
}
