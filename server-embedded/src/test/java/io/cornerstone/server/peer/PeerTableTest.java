package io.cornerstone.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.server.env.DirectExecutor;
import io.cornerstone.server.env.PeerMeter;
import io.grpc.Metadata;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PeerTableTest {
  private final EventLoops loops = EventLoops.start("table");
  private final PeerTable table = new PeerTable(List.of(), new TreeMap<>());

  @AfterEach
  void close() {
    table.close();
    loops.close();
  }

  /** The caller may be removed between the check of its standing and its addition as a peer. */
  @Test
  void addsNoPeerThatWasJustRemoved() {
    table.start(
        new PeerChannel.Surroundings(
            loops,
            new DirectExecutor(),
            new Random(TestSeeds.vary(1)),
            Duration.ofMillis(50),
            PeerMeter.NONE),
        PeerServiceTest.handler(),
        member -> new Metadata());
    table.update(List.of(), new TreeMap<>(), Set.of(3L));
    List<URI> urls = List.of(URI.create("http://127.0.0.1:1"));
    assertThat(table.meet(3, urls)).isFalse();
    assertThat(table.link(3)).isNull();
    assertThat(table.meet(4, urls)).isTrue();
  }
}
