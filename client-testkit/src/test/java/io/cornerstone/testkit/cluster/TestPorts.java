package io.cornerstone.testkit.cluster;

import io.cornerstone.testkit.host.Ports;
import java.util.List;
import java.util.stream.Stream;

/** Free ports for tests that start processes themselves. */
public final class TestPorts {
  private TestPorts() {}

  /** Returns {@code count} different free ports. */
  public static List<Integer> some(int count) {
    return Stream.generate(Ports::free).limit(count).toList();
  }
}
