package io.cornerstone.cli.v2;

import io.cornerstone.cli.v2.V2Http.Reply;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs the requests of {@code cases.txt}, and removes from responses what differs between runs. */
final class CaseRun {
  /** An index in a header, a field, a cause, or the name of an in-order key. */
  private static final Pattern INDEX =
      Pattern.compile("(?<=[iI]ndex:|Index=|\\[|!= |\\d/)[1-9]\\d*|(?<=/)0\\d{19}");

  private static final Pattern RELATIVE = Pattern.compile("#(\\d+)");
  private static final Pattern ID = Pattern.compile("\"id\":\"(\\w+)\"");

  private final V2Http http;
  private final long base;
  private final Queue<HttpResponse<InputStream>> polls = new ArrayDeque<>();
  private String lastId = "";

  CaseRun(V2Http http) {
    this.http = http;
    this.base = http.ok("GET /?quorum=true").index();
  }

  String run(String line) {
    String request =
        RELATIVE
            .matcher(line)
            .replaceAll(index -> Long.toString(base + Long.parseLong(index.group(1))))
            .replace("$ID", lastId);
    if (request.matches("(PUT|POST|DELETE) /v2/members.*")) {
      // etcd 3.4 answers a change of the members before Raft regards it as applied, and drops the
      // next change until then. A quorum read passes through Raft's log, so it ends after that.
      http.ok("GET /?quorum=true");
    }
    String[] words = request.split(" ", 2);
    switch (words[0]) {
      case "WAIT" -> {
        HttpResponse<InputStream> poll = http.begin("GET " + words[1]);
        polls.add(poll);
        return Integer.toString(poll.statusCode());
      }
      case "EVENT" -> {
        return show(Reply.of(polls.remove()));
      }
      case "FILL" -> {
        V2Http.inParallel(Integer.parseInt(words[1]), i -> http.ok("PUT /fill value=x"));
        return "done";
      }
      case "STATUS" -> {
        return Integer.toString(http.send(words[1]).status());
      }
      default -> {
        return show(http.send(request));
      }
    }
  }

  private String show(Reply reply) {
    ID.matcher(reply.body()).results().forEach(id -> lastId = id.group(1));
    String body = reply.body().startsWith("{") ? reply.json().toString() : reply.body();
    String text =
        reply.status()
            + reply.headers().firstValue("X-Etcd-Index").map(index -> " Index=" + index).orElse("")
            + (Stream.of("X-Raft-Index", "X-Raft-Term", "X-Etcd-Cluster-Id")
                    .allMatch(reply.headers().map()::containsKey)
                ? " Raft"
                : "")
            + reply.headers().firstValue("Allow").map(methods -> " Allow=" + methods).orElse("")
            + " "
            + body.replaceAll("\"(\\w+)\":", "$1:")
                .replaceAll("expiration:\"[-0-9]+T[0-9:.]+Z\"(,ttl:-?\\d+)?", "EXPIRES")
                .replaceAll("(id|leader|startTime|uptime):\"[^\"]+\"", "$1:*")
                .replaceAll("(Success|Fail|Count|watchers):\\d+", "$1:*")
                .replaceAll("127.0.0.1:\\d{4,}", "ADDRESS");
    return INDEX
        .matcher(text)
        .replaceAll(index -> "#" + (Long.parseLong(index.group()) - base))
        .strip();
  }
}
