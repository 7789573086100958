package io.cornerstone.server.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BlockCacheTest {
  @Test
  void holdsAsManyConsecutiveBlocksAsItsSizeAllows() {
    BlockCache cache = new BlockCache(31 * (8 << 10));
    for (int block = 0; block < 100; block++) {
      cache.add(7, block, new byte[8 << 10]);
    }
    assertThat(IntStream.range(0, 100).filter(block -> cache.find(7, block) != null))
        .containsExactlyElementsOf(IntStream.range(69, 100).boxed().toList());
  }
}
