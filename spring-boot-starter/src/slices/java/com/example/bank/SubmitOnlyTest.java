package com.example.bank;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.spring.JsonCodecs;
import io.cornerstone.spring.test.AutoConfigureTestCluster;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;
import org.springframework.context.annotation.Import;

/** The listeners of {@link Mails} are in the slice, but do not run. */
@WebMvcTest(controllers = Orders.class, properties = "cornerstone.background.enabled=false")
@AutoConfigureTestCluster
@Import(Mails.class)
class SubmitOnlyTest {
  @Autowired Coordinator coordinator;
  @Autowired JsonCodecs codecs;
  @Autowired Mails mails;

  @Test
  void theItemAndTheDueTimerStay() throws Exception {
    Codec<String> json = codecs.of(String.class);

    coordinator.timers("reminders", json).set("anna", Schedule.at(Instant.now()), "reminder");
    coordinator.queue("mails", json).put("welcome");

    assertThat(coordinator.queue("mails", json).counts().waiting()).isOne();
    assertThat(coordinator.timers("reminders", json).get("anna")).isPresent();
    assertThat(mails.sent()).isEmpty();
  }
}
