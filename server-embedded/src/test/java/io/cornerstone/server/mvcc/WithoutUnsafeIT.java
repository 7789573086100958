package io.cornerstone.server.mvcc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/**
 * An application on the module path may lack {@code jdk.unsupported}. Parts of protobuf fail then,
 * and a transaction that fails while it is applied stops every member.
 */
final class WithoutUnsafeIT {
  @Test
  void aTransactionReadsALongRange() throws Exception {
    final Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx64m",
                "--limit-modules=java.logging",
                "-cp",
                System.getProperty("java.class.path"),
                LongRange.class.getName())
            .redirectErrorStream(true)
            .start();
    final String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(output).contains("k1299=v(2,2,1)");
    assertThat(process.waitFor()).isZero();
  }

  static final class LongRange {
    private LongRange() {}

    public static void main(String[] arguments) {
      final MvccStore.WriteTxn txn = MvccStore.open(new HeapEngine()).write();
      for (int i = 1000; i < 1300; i++) {
        txn.set(Ranges.bytes("k" + i), Ranges.bytes("v"), 0);
      }
      System.out.println(Ranges.show(txn.range(Ranges.everything().build()).kvs().get(299)));
    }
  }
}
