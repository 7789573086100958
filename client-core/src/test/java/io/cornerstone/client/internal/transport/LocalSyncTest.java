package io.cornerstone.client.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Registration;
import io.cornerstone.client.fake.FakeEnv;
import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.client.internal.env.ClientSeams;
import io.cornerstone.client.internal.local.LocalMember;
import io.cornerstone.client.internal.local.LocalPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LocalSyncTest {
  private final List<Runnable> listeners = new ArrayList<>();
  private final FakeEnv loop = new FakeEnv(Runnable::run);
  private final Transport transport =
      new Transport(
          ClientConfig.DEFAULT,
          new ClientSeams(
              () -> 0, () -> 0, loop, Runnable::run, new Random(TestSeeds.vary(1)), () -> 1),
          Runnable::run,
          new Member());
  private List<String> others = List.of("http://127.0.0.1:1");
  private int reads;

  @Test
  void followsTheMemberWithoutPollingUntilItIsClosed() {
    transport.start();
    int before = reads;
    loop.pass(TimeUnit.MINUTES.toNanos(1));
    assertThat(reads).isEqualTo(before);

    others = List.of("http://127.0.0.1:2");
    listeners.forEach(Runnable::run);
    assertThat(transport.pool().addresses()).hasSize(2).last().asString().endsWith(":2");

    transport.close();
    assertThat(listeners).isEmpty();
  }

  private final class Member implements LocalMember {
    @Override
    public @Nullable LocalPort port() {
      return null;
    }

    @Override
    public List<String> others() {
      reads++;
      return others;
    }

    @Override
    public Registration onChange(Runnable listener) {
      listeners.add(listener);
      return () -> listeners.remove(listener);
    }
  }
}
