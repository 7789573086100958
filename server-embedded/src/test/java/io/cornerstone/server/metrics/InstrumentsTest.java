package io.cornerstone.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class InstrumentsTest {
  private final Instruments make = new Instruments();

  @Test
  void sortsMetricsLabelsAndSeriesAndKeepsTheirNames() {
    Family<Counter> calls = make.counters("calls", "Calls.", "type", "code");
    calls.labelValues("a", "2").inc();
    calls.labelValues("b\"\n\\", "1").inc(2_000_000);
    Gauge bytes = make.gauge("bytes_total", "Bytes.");
    bytes.set(2);
    bytes.add(-0.5);
    make.counter("reads_total", "Reads.", () -> 7);
    make.gauges("unused", "Has no series.", "type");
    assertThat(make.text())
        .isEqualTo(
            """
            # HELP bytes_total Bytes.
            # TYPE bytes_total gauge
            bytes_total 1.5
            # HELP calls Calls.
            # TYPE calls counter
            calls{code="1",type="b\\"\\n\\\\"} 2e+06
            calls{code="2",type="a"} 1
            # HELP reads_total Reads.
            # TYPE reads_total counter
            reads_total 7
            """);
  }

  @Test
  void bucketsAreCumulativeAndIncludeTheirBound() {
    Histogram times =
        make.histograms("time", "Time.", Instruments.doublingBounds(0.5, 2), "op", "To")
            .labelValues("put", "1");
    times.observe(0.5);
    times.observe(0.75);
    times.observe(3);
    assertThat(make.text())
        .endsWith(
            """
            # TYPE time histogram
            time_bucket{To="1",le="0.5",op="put"} 1
            time_bucket{To="1",le="1",op="put"} 2
            time_bucket{To="1",le="+Inf",op="put"} 3
            time_sum{To="1",op="put"} 4.25
            time_count{To="1",op="put"} 3
            """);
  }

  @Test
  void rejectsARepeatedNameAndMissingLabels() {
    Family<Gauge> peers = make.gauges("peers", "Peers.", "To");
    assertThatThrownBy(peers::labelValues).hasMessageContaining("peers needs 1 labels");
    assertThatThrownBy(() -> make.counter("peers", "Again.")).hasMessageContaining("exists");
  }
}
