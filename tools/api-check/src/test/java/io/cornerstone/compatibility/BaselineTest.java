package io.cornerstone.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BaselineTest {
  private static final String OLD = "server\n  --a\n  --b  [ignored]\n";
  private static final String GROWN = "ctl\n  --d\nserver\n  --a\n  --b\n  --c  [refused]\n";

  private static final String CHANGELOG =
      "## What stays\n## 0.2.0\nReplace `A.m` and `--b`.\n## 0.1.0\nReplace `A.n`.\n";

  @TempDir Path directory;

  private Baseline baseline(String text, boolean records) throws IOException {
    return new Baseline(file(text), records, AcceptedBreaks.NONE);
  }

  private Path file(String text) throws IOException {
    return Files.writeString(directory.resolve("baseline.txt"), text);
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
  void recordsALossThatIsNamedAndHasAnUpgradeStep() throws IOException {
    Path file = file("p.A\n  method m()\n  method n()\nserver\n  --a\n  --b\n");
    String rest = "p.A\n  method n()\nserver\n  --a\n";
    new Baseline(file, true, AcceptedBreaks.of("A.m,--b", CHANGELOG)).check(Listing.parse(rest));
    assertThat(file).hasContent(rest);
  }

  @Test
  void refusesTheLossesBesideANamedOne() throws IOException {
    String old = "p.A\n  is class\n  method m()\n  method more()\np.B\n  method m()\n";
    Baseline baseline = new Baseline(file(old), true, AcceptedBreaks.of("A.m", CHANGELOG));
    assertThatThrownBy(() -> baseline.check(Listing.parse("p.A\n  is class\n")))
        .hasMessageEndingWith(":\n  p.A: lost method more()\n  p.B: removed");
    assertThat(baseline.file()).hasContent(old);
  }

  @Test
  void refusesANameWithoutAnUpgradeStepInTheNextVersion() {
    assertThatThrownBy(() -> AcceptedBreaks.of("A.n", CHANGELOG))
        .hasMessageContaining("no upgrade step for `A.n`");
  }

  @Test
  void readsWindowsLineEnds() throws IOException {
    assertThat(baseline(OLD.replace("\n", "\r\n"), false).read().text()).isEqualTo(OLD);
  }

  @Test
  void failsWithoutABaseline() throws IOException {
    Baseline empty = baseline("", false);
    assertThatThrownBy(() -> empty.check(Listing.parse(OLD))).hasMessageContaining("is empty");
    Baseline missing = new Baseline(directory.resolve("missing.txt"), true, AcceptedBreaks.NONE);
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
