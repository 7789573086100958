package io.cornerstone.server.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BlockCacheTest {
  @Test
  void holdsAsManyConsecutiveBlocksAsItsSizeAllows() {
    BlockCache cache = new BlockCache(30 * (8 << 10));
    for (int block = 0; block < 100; block++) {
      cache.add(7, block, new byte[8 << 10]);
    }
    assertThat(IntStream.range(0, 100).filter(block -> cache.find(7, block) != null))
        .containsExactlyElementsOf(IntStream.range(70, 100).boxed().toList());
  }

  @Test
  void anyTwoBlocksFitTogether() {
    for (int other = 1; other < 100; other++) {
      BlockCache cache = new BlockCache(8 * (8 << 10));
      cache.add(7, 0, new byte[1]);
      cache.add(7, other, new byte[2]);
      assertThat(cache.find(7, 0)).hasSize(1);
      assertThat(cache.find(7, other)).hasSize(2);
    }
  }
}
