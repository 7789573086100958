package io.cornerstone.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BaselineTest {
  private static final String OLD = "server\n  --a\n  --b  [ignored]\n";
  private static final String GROWN = "ctl\n  --d\nserver\n  --a\n  --b\n  --c  [refused]\n";

  @TempDir Path directory;

  private Baseline baseline(String text, boolean records) throws IOException {
    return new Baseline(Files.writeString(directory.resolve("baseline.txt"), text), records);
  }

  @Test
  void acceptsAdditionsWithoutRecordingThem() throws IOException {
    Baseline baseline = baseline(OLD, false);
    baseline.check(Listing.parse(GROWN));
    assertThat(baseline.file()).hasContent(OLD);
  }

  @Test
  void recordsAdditionsAndLiftedRestrictions() throws IOException {
    Baseline baseline = baseline(OLD, true);
    baseline.check(Listing.parse(GROWN));
    assertThat(baseline.file()).hasContent(GROWN);
  }

  @Test
  void refusesToRecordALoss() throws IOException {
    Baseline baseline = baseline(GROWN, true);
    assertThatThrownBy(() -> baseline.check(Listing.parse(OLD)))
        .hasMessageContainingAll("ctl: removed", "server: lost --c", "server: now ignored: --b");
    assertThat(baseline.file()).hasContent(GROWN);
  }

  @Test
  void refusesToRecordAnOverload() throws IOException {
    String old = "A\n  method m()\n";
    Listing current = Listing.parse(old + "  method m(int)\n");
    current.addOverloads(
        "A",
        current.lines("A").stream().map(line -> new Listing.Overload(line, Set.of(line))).toList());
    Baseline baseline = baseline(old, true);
    assertThatThrownBy(() -> baseline.check(current))
        .hasMessageEndingWith("A: new overload method m(int)");
    assertThat(baseline.file()).hasContent(old);
  }

  @Test
  void readsWindowsLineEnds() throws IOException {
    assertThat(baseline(OLD.replace("\n", "\r\n"), false).read().text()).isEqualTo(OLD);
  }

  @Test
  void failsWithoutABaseline() throws IOException {
    Baseline empty = baseline("", false);
    assertThatThrownBy(() -> empty.check(Listing.parse(OLD))).hasMessageContaining("is empty");
    Baseline missing = new Baseline(directory.resolve("missing.txt"), true);
    assertThatThrownBy(() -> missing.check(Listing.parse(OLD)))
        .isInstanceOf(NoSuchFileException.class);
  }

  @Test
  void findsMetricsThatLostTheirNameTypeOrLabel() {
    Listing before = new Listing();
    Metrics.addScrape(
        "server", "# TYPE a counter\na{x=\"1\",y=\"2\"} 1\n# TYPE b gauge\n# TYPE c gauge", before);
    Listing after = new Listing();
    Metrics.addScrape("server", "# TYPE a counter\na{x=\"3\",z=\"4\"} 1\n# TYPE b counter", after);
    assertThat(before.breaksIn(after))
        .containsExactly("server: lost a {y}", "server: lost b gauge", "server: lost c gauge");
  }
}
