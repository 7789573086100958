package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.print.Fields;
import io.cornerstone.cli.ctl.print.Json;
import io.cornerstone.cli.ctl.print.Table;
import io.cornerstone.cli.ctl.print.TableView;
import io.cornerstone.cli.ctl.print.Text;
import io.cornerstone.cli.ctl.text.ByteSize;
import io.cornerstone.cli.ctl.text.TookText;
import io.cornerstone.client.maintenance.HashResult;
import io.cornerstone.client.maintenance.StatusResult;
import java.time.Duration;
import java.util.List;

/** Results of the endpoint commands, one per endpoint. */
final class EndpointViews {
  private EndpointViews() {}

  record Status(String endpoint, StatusResult result) {}

  record Statuses(List<Status> list) implements TableView {
    @Override
    public Table table() {
      Table table =
          new Table(
              "ENDPOINT",
              "ID",
              "VERSION",
              "DB SIZE",
              "IS LEADER",
              "IS LEARNER",
              "RAFT TERM",
              "RAFT INDEX",
              "RAFT APPLIED INDEX",
              "ERRORS");
      for (Status status : list) {
        StatusResult result = status.result();
        table.row(
            status.endpoint(),
            Long.toHexString(result.header().memberId()),
            result.version(),
            ByteSize.of(result.storage().sizeBytes()),
            Boolean.toString(result.isLeader()),
            Boolean.toString(result.isLearner()),
            Long.toUnsignedString(result.raft().term()),
            Long.toUnsignedString(result.raft().commitIndex()),
            Long.toUnsignedString(result.raft().appliedIndex()),
            String.join(", ", result.errors()));
      }
      return table;
    }

    @Override
    public String json() {
      return Json.array(list.stream().map(Statuses::json).toList());
    }

    private static Json json(Status status) {
      StatusResult result = status.result();
      Json json =
          new Json()
              .header(result.header())
              .add("version", result.version())
              .add("dbSize", result.storage().sizeBytes())
              .addId("leader", result.leaderId())
              .addId("raftIndex", result.raft().commitIndex())
              .addId("raftTerm", result.raft().term())
              .addId("raftAppliedIndex", result.raft().appliedIndex())
              .addTexts("errors", result.errors())
              .add("dbSizeInUse", result.storage().inUseBytes())
              .add("isLearner", result.isLearner())
              .add("storageVersion", result.storage().version())
              .add("dbSizeQuota", result.storage().quotaBytes());
      return new Json().put("Endpoint", Json.quoted(status.endpoint())).add("Status", json);
    }

    @Override
    public void fields(Fields fields) {
      for (Status status : list) {
        StatusResult result = status.result();
        fields
            .header(result.header())
            .addText("Version", result.version())
            .add("DBSize", result.storage().sizeBytes())
            .addId("Leader", result.leaderId())
            .add("IsLearner", result.isLearner())
            .addId("RaftIndex", result.raft().commitIndex())
            .addId("RaftTerm", result.raft().term())
            .addId("RaftAppliedIndex", result.raft().appliedIndex())
            .add("Errors", "[" + String.join(" ", result.errors()) + "]")
            .addText("Endpoint", status.endpoint())
            .blank();
      }
    }
  }

  record Hash(String endpoint, HashResult result) {}

  record Hashes(List<Hash> list) implements TableView {
    @Override
    public Table table() {
      Table table = new Table("ENDPOINT", "HASH");
      list.forEach(hash -> table.row(hash.endpoint(), Long.toString(hash.result().hash())));
      return table;
    }

    @Override
    public String json() {
      return Json.array(
          list.stream()
              .map(hash ->
                  new Json()
                      .put("Endpoint", Json.quoted(hash.endpoint()))
                      .add(
                          "HashKV",
                          new Json()
                              .header(hash.result().header())
                              .add("hash", hash.result().hash())
                              .add("compact_revision", hash.result().compactRevision())
                              .add("hash_revision", hash.result().hashRevision())))
              .toList());
    }

    @Override
    public void fields(Fields fields) {
      for (Hash hash : list) {
        fields
            .header(hash.result().header())
            .addText("Endpoint", hash.endpoint())
            .add("Hash", hash.result().hash())
            .blank();
      }
    }
  }

  /**
   * The health of an endpoint.
   *
   * @param error why it is unhealthy; empty if it is healthy
   */
  record Health(String endpoint, Duration took, String error) {
    boolean isHealthy() {
      return error.isEmpty();
    }

    String line() {
      return isHealthy()
          ? endpoint + " is healthy: successfully committed proposal: took = " + TookText.of(took)
          : endpoint + " is unhealthy: failed to commit proposal: " + error;
    }
  }

  record Healths(List<Health> list) implements TableView {
    @Override
    public Table table() {
      Table table = new Table("ENDPOINT", "HEALTH", "TOOK", "ERROR");
      for (Health health : list) {
        table.row(
            health.endpoint(),
            Boolean.toString(health.isHealthy()),
            TookText.of(health.took()),
            health.error());
      }
      return table;
    }

    @Override
    public void simple(Text text) {
      list.forEach(health -> text.line(health.line()));
    }

    @Override
    public String json() {
      return Json.array(
          list.stream()
              .map(health ->
                  new Json()
                      .put("endpoint", Json.quoted(health.endpoint()))
                      .put("health", Boolean.toString(health.isHealthy()))
                      .put("took", Json.quoted(TookText.of(health.took())))
                      .add("error", health.error()))
              .toList());
    }

    @Override
    public void fields(Fields fields) {
      for (Health health : list) {
        fields
            .addText("Endpoint", health.endpoint())
            .add("Health", health.isHealthy())
            .add("Took", TookText.of(health.took()))
            .add("Error", health.error())
            .blank();
      }
    }
  }
}
