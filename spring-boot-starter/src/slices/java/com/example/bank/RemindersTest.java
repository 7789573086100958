package com.example.bank;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.spring.JsonCodecs;
import io.cornerstone.spring.test.AutoConfigureTestCluster;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

/** The listener of {@link Mails} has another name here, so the reminders have no listener. */
@SpringBootTest(properties = "reminders.name=unused")
@AutoConfigureTestCluster
class RemindersTest {
  @Autowired Coordinator coordinator;
  @Autowired JsonCodecs codecs;
  @Autowired Mails mails;

  @BeforeEach
  void emptyTheStore(@Autowired Client client) {
    client.kv().delete(KeyRange.all()).join(); // Only the keys of this context.
  }

  @RepeatedTest(2)
  void aDueTimerStaysUntilTheNextTest(RepetitionInfo test) throws Exception {
    Codec<String> json = codecs.of(String.class);
    CoordinatedTimers<String> reminders = coordinator.timers("reminders", json);
    assertThat(reminders.get("anna")).isEmpty();
    Schedule now = Schedule.at(Instant.now());
    String timer = "timer " + test.getCurrentRepetition();
    String item = "item " + test.getCurrentRepetition();

    reminders.set("anna", now, "reminder");
    coordinator.timers("unused", json).set("bert", now, timer);
    coordinator.queue("mails", json).put(item);

    await()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(() -> assertThat(mails.sent()).contains(timer, item));
    assertThat(mails.sent()).doesNotContain("reminder");
    assertThat(reminders.get("anna")).isPresent();
  }
}
