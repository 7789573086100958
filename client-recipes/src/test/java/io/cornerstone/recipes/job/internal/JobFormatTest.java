package io.cornerstone.recipes.job.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.recipes.JobRecord.Outcome;
import io.cornerstone.recipes.internal.layout.JobKeys;
import io.cornerstone.recipes.job.internal.layout.Declaration;
import io.cornerstone.recipes.job.internal.layout.HistoryLine;
import io.cornerstone.recipes.job.internal.layout.JobState;
import io.cornerstone.recipes.job.internal.layout.JobView;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The stored keys of version 1 stay readable, and are written as the fixture has them. */
class JobFormatTest {
  private static final JobKeys JOB = new JobKeys("shop/", "nightly/invoices");

  private final List<KeyValue> keys = new ArrayList<>();

  @BeforeEach
  void readFixture() throws IOException {
    keys.addAll(fixture("job-keys-v1.txt"));
  }

  private static List<KeyValue> fixture(String name) throws IOException {
    List<KeyValue> keys = new ArrayList<>();
    String text = Resources.toString(requireNonNull(JobFormatTest.class.getResource(name)), UTF_8);
    String[] entries = text.replace("\r", "").split("(?m)^> ", -1);
    for (int i = 1; i < entries.length; i++) {
      String[] parts = entries[i].split("[ \n]", 3);
      String value = parts[2].contains("=") ? parts[2] : parts[2].strip();
      LeaseId lease = new LeaseId(Long.parseLong(parts[1], 16));
      keys.add(new KeyValue(Bytes.of(parts[0]), Bytes.of(value), i, i, 1, lease));
    }
    return keys;
  }

  @Test
  void readsTheFixture() {
    assertThat(keys).hasSize(7).allSatisfy(kv -> assertThat(JobKeys.of(kv.key())).contains(JOB));
    JobView view = JobView.of(JOB, keys).orElseThrow();
    assertThat(view.schedule()).isEqualTo("0 2 * * MON-FRI (Europe/Berlin)");
    assertThat(view.nextRun()).contains(Instant.parse("2030-01-08T01:06:00Z"));
    assertThat(view.lastSuccess()).contains(Instant.parse("2030-01-02T01:03:00.500Z"));
    assertThat(view.isPaused() && view.isRequested()).isTrue();
    assertThat(view.runningOn()).contains("shop-2");
    assertThat(view.instances()).containsExactly("shop-2");
    List<HistoryLine> history = HistoryLine.of(JOB, keys);
    assertThat(history)
        .extracting(HistoryLine::outcome)
        .containsExactly(Outcome.FAILED, Outcome.MISSED);
    assertThat(history.get(0).detail()).endsWith("bank=Zürich is closed");
  }

  @Test
  void writesWhatItHasRead() {
    Bytes state = keys.get(0).value();
    assertThat(JobState.decode(state).map(JobState::encode)).contains(state);
    Bytes declared = keys.get(1).value();
    assertThat(Declaration.decode(declared).map(Declaration::encode)).contains(declared);
    for (HistoryLine line : HistoryLine.of(JOB, keys)) {
      assertThat(keys)
          .anyMatch(
              kv -> kv.key().equals(JOB.line(line.number())) && kv.value().equals(line.encode()));
    }
  }

  @Test
  void aDeclarationCanNameARunThatIsAwaitedOrGivenUp() {
    Bytes plain = keys.get(1).value();
    Bytes stored = Bytes.of(plain.utf8().replace("first=17", "first=17\nawaits=23\ngiven-up=true"));
    Declaration givenUp = Declaration.decode(plain).orElseThrow().awaiting(23).givenUp();
    assertThat(Declaration.decode(stored)).contains(givenUp);
    assertThat(givenUp.encode()).isEqualTo(stored);
  }

  @Test
  void anAttemptCanCountShutdowns() throws IOException {
    Bytes stored = fixture("job-keys-0.13.0.txt").get(0).value();
    JobState state = JobState.decode(stored).orElseThrow();
    assertThat(state.attempt().orElseThrow().usedRepeats()).isOne();
    assertThat(state.encode()).isEqualTo(stored);
    JobState plain = JobState.decode(keys.get(0).value()).orElseThrow();
    assertThat(plain.attempt().orElseThrow().shutdowns()).isZero();
  }

  @Test
  void skipsLaterFieldsAndRefusesLaterVersionsAndTruncatedValues() {
    String state = keys.get(0).value().utf8();
    assertThat(JobState.decode(Bytes.of(state.replace("lines=", "colour=red\nlines="))))
        .isEqualTo(JobState.decode(Bytes.of(state)));
    assertThat(JobState.decode(Bytes.of(state.replace("version=1", "version=2")))).isEmpty();
    for (int length = 0; length < state.length(); length++) {
      assertThat(JobState.decode(Bytes.of(state.substring(0, length)))).isEmpty();
    }
  }

  @Test
  void namesThatLookLikeKeysStayApart() {
    for (String name : List.of("a", "a!state", "a!running/1", "a!07", "cornerstone/jobs/live/a")) {
      JobKeys job = JobKeys.named(name);
      assertThat(List.of(job.state(), job.paused(), job.instance(new LeaseId(-1)), job.line(27)))
          .allSatisfy(key -> assertThat(JobKeys.of(key)).contains(job));
    }
  }
}
