package io.cornerstone.testkit.history;

import io.cornerstone.testkit.history.Timeline.Bar;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The HTML page of a {@link Timeline}, without scripts or other files. The horizontal axis has one
 * column per begin or end, so that short operations next to long pauses remain readable.
 */
final class TimelinePage {
  /** The id of the unexplained bar. */
  static final String ANCHOR = "unexplained";

  private static final int LABEL_WIDTH = 130;
  private static final int COLUMN_WIDTH = 100;
  private static final int ROW_HEIGHT = 28;
  private static final int OPEN_COLUMNS = 3; // The length of a bar without an end.

  private static final String HEAD =
      """
      <!doctype html>
      <html lang="en">
      <meta charset="utf-8">
      <title>%s</title>
      <style>
      body { font: 14px/1.5 system-ui, sans-serif; margin: 24px; color: #1f2430; background: #fff }
      h1 { font-size: 18px; white-space: pre-line }
      pre { background: #f5f6f8; padding: 12px; overflow-x: auto }
      .view { overflow-x: auto; border: 1px solid #d5d9e0 }
      .lane, .axis { position: relative; border-bottom: 1px solid #e4e7ec }
      .lane b { position: sticky; left: 0; z-index: 1; display: block; width: 110px; height: 100%%;
        padding: 4px 8px; box-sizing: border-box; background: #fff; overflow: hidden }
      .axis { height: 20px; font-size: 11px; color: #6a7282 }
      .axis span { position: absolute; padding-left: 3px; border-left: 1px solid #d5d9e0 }
      .bar { position: absolute; height: 22px; line-height: 22px; box-sizing: border-box;
        padding: 0 6px; border-radius: 4px; font-size: 12px; white-space: nowrap; overflow: hidden;
        text-overflow: ellipsis; background: #dbe4f3; color: #1f2430; scroll-margin: 200px }
      .bar:hover { overflow: visible; width: auto !important; z-index: 2 }
      .part { background: #f8cf5f }
      .unexplained { background: #c62f3b; color: #fff; font-weight: 600 }
      .open { border-right: 3px dotted #6a7282; border-radius: 4px 0 0 4px }
      .key span { position: static; display: inline-block; margin-right: 8px }
      </style>
      """;

  private final Timeline timeline;
  private final Map<Long, Integer> columns = new HashMap<>();
  private final StringBuilder page = new StringBuilder();

  TimelinePage(Timeline timeline) {
    this.timeline = timeline;
    TreeSet<Long> times = new TreeSet<>();
    for (Bar bar : timeline.bars()) {
      times.add(bar.begin());
      if (bar.hasEnd()) {
        times.add(bar.end());
      }
    }
    times.forEach(time -> columns.put(time, columns.size()));

    String headline = escaped(timeline.headline());
    page.append(HEAD.formatted(headline.lines().findFirst().orElse("")));
    page.append("<h1>").append(headline).append("</h1>\n");
    page.append("<pre>").append(escaped(details())).append("</pre>\n");
    addLanes(times);
    addKey();
  }

  /** The text without its headline. */
  private String details() {
    return timeline.text().substring(timeline.headline().length()).replaceFirst("\\n+", "");
  }

  private void addLanes(TreeSet<Long> times) {
    int width = LABEL_WIDTH + (times.size() + OPEN_COLUMNS) * COLUMN_WIDTH;
    page.append("<div class=\"view\"><div style=\"width:%spx\">\n".formatted(width));
    page.append("<div class=\"axis\">");
    for (long time : times) {
      page.append(
          "<span style=\"left:%spx\">%s</span>".formatted(left(time), Timeline.millis(time)));
    }
    page.append("</div>\n");
    Map<String, List<Bar>> lanes = new TreeMap<>();
    for (Bar bar : timeline.bars()) {
      lanes.computeIfAbsent(bar.lane(), name -> new ArrayList<>()).add(bar);
    }
    lanes.forEach(this::addLane);
    page.append("</div></div>\n");
  }

  /** Adds a lane. Bars at the same time are below each other. */
  private void addLane(String name, List<Bar> bars) {
    List<Integer> ends = new ArrayList<>(); // Of the last bar in each row, in pixels.
    StringBuilder content = new StringBuilder();
    for (Bar bar : bars) {
      int left = left(bar.begin());
      int width = width(bar);
      int row = 0;
      while (row < ends.size() && ends.get(row) > left) {
        row++;
      }
      if (row == ends.size()) {
        ends.add(0);
      }
      ends.set(row, left + width);
      content.append(
          "<div %s style=\"left:%spx;top:%spx;width:%spx\" title=\"%s\">%s</div>\n"
              .formatted(
                  attributes(bar),
                  left,
                  row * ROW_HEIGHT + 3,
                  width - 4,
                  escaped(title(bar)),
                  escaped(bar.text())));
    }
    page.append(
        "<div class=\"lane\" style=\"height:%spx\"><b>%s</b>\n%s</div>\n"
            .formatted(ends.size() * ROW_HEIGHT, escaped(name), content));
  }

  private int left(long time) {
    return LABEL_WIDTH + columns.getOrDefault(time, 0) * COLUMN_WIDTH;
  }

  private int width(Bar bar) {
    return bar.hasEnd()
        ? Math.max(COLUMN_WIDTH, left(bar.end()) - left(bar.begin()))
        : OPEN_COLUMNS * COLUMN_WIDTH;
  }

  private static String attributes(Bar bar) {
    String style = bar.hasEnd() ? "bar" : "bar open";
    return switch (bar.mark()) {
      case CONTEXT -> "class=\"%s\"".formatted(style);
      case PART -> "class=\"%s part\"".formatted(style);
      case UNEXPLAINED -> "class=\"%s unexplained\" id=\"%s\"".formatted(style, ANCHOR);
    };
  }

  private static String title(Bar bar) {
    return "%s: %s (%s – %s ms)"
        .formatted(
            bar.lane(),
            bar.text(),
            Timeline.millis(bar.begin()),
            bar.hasEnd() ? Timeline.millis(bar.end()) : "?");
  }

  private void addKey() {
    page.append(
        """
        <p class="key"><span class="bar unexplained">cannot be explained</span>
        <span class="bar part">contradicts it</span>
        <span class="bar">other</span>
        <span class="bar open">may take effect at any later time</span>
        The axis shows the order of begins and ends in milliseconds; it is not to scale.
        """);
    if (timeline.left() > 0) {
      page.append("%,d operations farther away are not shown.\n".formatted(timeline.left()));
    }
    page.append("</p>\n</html>\n");
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;");
  }

  @Override
  public String toString() {
    return page.toString();
  }
}
