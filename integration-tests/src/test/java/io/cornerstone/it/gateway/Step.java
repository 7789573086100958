package io.cornerstone.it.gateway;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A request that is sent to both servers.
 *
 * @param linesMax number of lines to read before the response is closed; 0 for all
 * @param difference expected difference; null if the responses must be equal
 */
record Step(String path, String body, int linesMax, @Nullable Difference difference) {
  private static final Pattern REQUEST = Pattern.compile("(/\\S+)(?: (.*?))??(?: < (\\d+))?");
  private static final Pattern DIFFERENCE = Pattern.compile(" +ours=(\\S+) etcd=(\\S+) (.+)");
  private static final String BODY = "body";

  /**
   * An expected difference between the responses, and its reason.
   *
   * @param ours our HTTP status, or {@code body} if only the bodies differ
   */
  record Difference(String ours, String etcd, String why) {
    boolean isOfBody() {
      return ours.equals(BODY) && etcd.equals(BODY);
    }
  }

  static List<Step> all() {
    List<Step> steps = new ArrayList<>();
    try (InputStream in = Step.class.getResourceAsStream("/gateway/requests.txt");
        BufferedReader lines =
            new BufferedReader(
                new InputStreamReader(Objects.requireNonNull(in), StandardCharsets.UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        Matcher request = REQUEST.matcher(line);
        Matcher difference = DIFFERENCE.matcher(line);
        if (request.matches()) {
          steps.add(of(request));
        } else if (difference.matches()) {
          steps.add(steps.removeLast().with(difference));
        } else if (!line.isEmpty() && !line.startsWith("#")) {
          throw new IllegalArgumentException("invalid line: " + line);
        }
      }
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
    return steps;
  }

  private static Step of(Matcher request) {
    String body = request.group(2);
    String lines = request.group(3);
    return new Step(
        request.group(1),
        body == null ? "" : body,
        lines == null ? 0 : Integer.parseInt(lines),
        null);
  }

  private Step with(Matcher text) {
    return new Step(
        path, body, linesMax, new Difference(text.group(1), text.group(2), text.group(3)));
  }

  @Override
  public String toString() {
    return path + " " + body;
  }
}
