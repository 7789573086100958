package io.cornerstone.cli.console.model;

import io.cornerstone.client.Client;
import io.cornerstone.client.cluster.Member;
import io.cornerstone.client.cluster.MemberListResult;
import io.cornerstone.client.maintenance.Maintenance;
import io.cornerstone.client.maintenance.StatusResult;
import io.cornerstone.protocol.EtcdError;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * The members with their state, the alarms, and the latest probes. Available without a quorum, as
 * long as one member answers.
 */
public record ClusterStatus(
    String id, List<MemberStatus> members, List<AlarmStatus> alarms, List<Viewer.Sample> samples) {
  private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(1);

  /** The part of a member in the cluster, or why it is unknown. */
  public enum Role {
    LEADER,
    FOLLOWER,
    LEARNER,
    UNREACHABLE,
    HIDDEN
  }

  /**
   * A member.
   *
   * @param status null if it has not answered
   * @param lag the number of committed entries that it has not applied
   * @param problem why it has not answered, or the errors that it reports
   */
  public record MemberStatus(
      String id,
      String name,
      List<String> urls,
      Role role,
      @Nullable StatusResult status,
      long lag,
      String problem) {}

  /** An alarm, with the id of the member that has raised it. */
  public record AlarmStatus(String member, String kind) {}

  private record Answer(@Nullable StatusResult status, @Nullable Throwable failure) {}

  /** Asks all members. */
  public static ClusterStatus read(Viewer viewer) {
    Client client = viewer.client();
    MemberListResult list = client.cluster().memberList(false).join();
    List<Member> members =
        list.members().stream().sorted(Comparator.comparing(Member::name)).toList();
    List<Answer> answers = ask(client, members);
    List<StatusResult> known = statuses(answers);
    long committed = known.stream().mapToLong(s -> s.raft().commitIndex()).max().orElse(0);
    long term = known.stream().mapToLong(s -> s.raft().term()).max().orElse(0);
    List<MemberStatus> rows = new ArrayList<>();
    for (int i = 0; i < members.size(); i++) {
      rows.add(row(members.get(i), answers.get(i), committed, term));
    }
    // Listing the alarms writes to etcd's log, so the status decides whether there are any.
    boolean hasErrors = known.stream().anyMatch(status -> !status.errors().isEmpty());
    return new ClusterStatus(
        Long.toHexString(list.header().clusterId()),
        rows,
        hasErrors ? alarms(client) : List.of(),
        viewer.samples());
  }

  /** Tries the console's endpoints first: advertised URLs may not be reachable from here. */
  private static List<Answer> ask(Client client, List<Member> members) {
    Maintenance calls = client.maintenance().withTimeout(STATUS_TIMEOUT);
    List<String> endpoints = client.config().endpoints();
    List<Answer> direct =
        endpoints.stream().map(url -> ask(calls, url)).toList().stream()
            .map(CompletableFuture::join)
            .toList();
    List<CompletableFuture<Answer>> answers = new ArrayList<>();
    for (Member member : members) {
      Answer answer = direct.stream().filter(one -> isFrom(one, member)).findFirst().orElse(null);
      String url = member.clientUrls().isEmpty() ? "" : member.clientUrls().get(0);
      if (answer == null && endpoints.contains(url)) {
        answer = direct.get(endpoints.indexOf(url));
      }
      answers.add(answer == null ? ask(calls, url) : CompletableFuture.completedFuture(answer));
    }
    return answers.stream().map(CompletableFuture::join).toList();
  }

  private static CompletableFuture<Answer> ask(Maintenance calls, String url) {
    if (url.isEmpty()) {
      return CompletableFuture.completedFuture(
          new Answer(null, new IllegalStateException("has not started yet")));
    }
    return CompletableFuture.completedFuture(url).thenCompose(calls::status).handle(Answer::new);
  }

  private static boolean isFrom(Answer answer, Member member) {
    return answer.status != null && answer.status.header().memberId() == member.id();
  }

  private static List<StatusResult> statuses(List<Answer> answers) {
    List<StatusResult> known = new ArrayList<>();
    for (Answer answer : answers) {
      if (answer.status != null) {
        known.add(answer.status);
      }
    }
    return known;
  }

  private static MemberStatus row(Member member, Answer answer, long committed, long term) {
    StatusResult status = isFrom(answer, member) ? answer.status : null;
    Role role;
    String problem;
    long lag = 0;
    if (status != null) {
      boolean leads = status.isLeader() && status.raft().term() == term;
      role = leads ? Role.LEADER : member.isLearner() ? Role.LEARNER : Role.FOLLOWER;
      problem = String.join("; ", status.errors());
      lag = Math.max(0, committed - status.raft().appliedIndex());
    } else if (answer.failure == null) {
      role = Role.UNREACHABLE;
      problem = "another member answers at its URL";
    } else {
      boolean isDenied = Failures.is(answer.failure, EtcdError.PERMISSION_DENIED);
      role = isDenied ? Role.HIDDEN : Role.UNREACHABLE;
      problem = Failures.text(answer.failure);
    }
    return new MemberStatus(
        member.idHex(), member.name(), member.clientUrls(), role, status, lag, problem);
  }

  private static List<AlarmStatus> alarms(Client client) {
    try {
      return client.maintenance().withTimeout(STATUS_TIMEOUT).alarms().join().alarms().stream()
          .map(alarm -> new AlarmStatus(Long.toHexString(alarm.memberId()), alarm.kind().name()))
          .toList();
    } catch (CompletionException e) {
      return List.of(); // No quorum. The rows of the members still have the errors.
    }
  }
}
