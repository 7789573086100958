package io.cornerstone.cli.console.model;

import io.cornerstone.cli.ctl.run.Encryption;
import io.cornerstone.client.Client;
import io.cornerstone.client.cluster.Member;
import io.cornerstone.client.cluster.MemberListResult;
import io.cornerstone.client.maintenance.Maintenance;
import io.cornerstone.client.maintenance.StatusResult;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.recipes.internal.operator.Quota;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The members with their state, the alarms, and the latest probes. Available without a quorum, as
 * long as one member answers.
 *
 * @param majority the number of members that the cluster needs
 */
public record ClusterStatus(
    String id,
    Health health,
    int majority,
    List<MemberStatus> members,
    List<AlarmStatus> alarms,
    Optional<String> quotaWarning,
    List<Viewer.Sample> samples) {
  private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(1);

  /** The part of a member in the cluster, or why it is unknown. */
  public enum Role {
    LEADER,
    FOLLOWER,
    LEARNER,
    UNREACHABLE,
    /** The console probably has no route to it, or does not call it without encryption. */
    NOT_SEEN,
    HIDDEN
  }

  /**
   * A member.
   *
   * @param status null if it has not answered
   * @param lag the number of committed entries that it has not applied
   * @param problem why it has not answered, or the errors that it reports
   * @param lacksEncryptedUrl whether the console has not called it for that reason
   */
  public record MemberStatus(
      String id,
      String name,
      List<String> urls,
      Role role,
      @Nullable StatusResult status,
      long lag,
      String problem,
      boolean lacksEncryptedUrl) {}

  /** An alarm, with the id of the member that has raised it. */
  public record AlarmStatus(String member, String kind) {}

  private record Answer(String url, @Nullable StatusResult status, @Nullable Throwable failure) {
    /** Stands for a member that has not been called, since it has no encrypted URL. */
    static final Answer UNASKED = new Answer("", null, null);
  }

  /** Asks all members. */
  public static ClusterStatus read(Viewer viewer) {
    Client client = viewer.client();
    MemberListResult list = client.cluster().memberList(false).join();
    List<Member> members =
        list.members().stream().sorted(Comparator.comparing(Member::name)).toList();
    Maintenance calls = client.maintenance().withTimeout(STATUS_TIMEOUT);
    List<String> endpoints = client.config().endpoints();
    List<Answer> direct =
        endpoints.stream().map(url -> ask(calls, url)).toList().stream()
            .map(CompletableFuture::join)
            .toList();
    List<Answer> answers = ask(calls, members, direct, Encryption.mayGetLoginOf(client));
    Health.Survey survey = survey(members, direct, answers);
    List<MemberStatus> rows = new ArrayList<>();
    for (int i = 0; i < members.size(); i++) {
      rows.add(row(members.get(i), answers.get(i), survey));
    }
    // Listing the alarms writes to etcd's log, so the status decides whether there are any.
    boolean hasErrors = survey.statuses().stream().anyMatch(status -> !status.errors().isEmpty());
    return new ClusterStatus(
        Long.toHexString(list.header().clusterId()),
        Health.of(survey),
        survey.voters() / 2 + 1,
        rows,
        hasErrors && survey.leaderId() != 0 ? alarms(client) : List.of(),
        Quota.warning(client, viewer.readableKey(), survey.statuses()),
        viewer.samples());
  }

  /** Prefers the answers of the console's endpoints: advertised URLs may not be reachable. */
  private static List<Answer> ask(
      Maintenance calls, List<Member> members, List<Answer> direct, Predicate<String> mayCall) {
    List<CompletableFuture<Answer>> answers = new ArrayList<>();
    for (Member member : members) {
      Answer answer = direct.stream().filter(one -> isFrom(one, member)).findFirst().orElse(null);
      String url = urlToCall(member, mayCall);
      if (answer == null && url.isEmpty() && !member.clientUrls().isEmpty()) {
        answer = Answer.UNASKED;
      }
      if (answer == null) {
        answer = direct.stream().filter(one -> one.url.equals(url)).findFirst().orElse(null);
      }
      answers.add(answer == null ? ask(calls, url) : CompletableFuture.completedFuture(answer));
    }
    return answers.stream().map(CompletableFuture::join).toList();
  }

  /**
   * Returns the member's first URL; empty if it has none that may be called. A call carries the
   * token of the person who looks, so a console with encrypted endpoints replaces a plain URL. Only
   * {@code https} can replace it, because a socket file may be on another host.
   */
  private static String urlToCall(Member member, Predicate<String> mayCall) {
    String first = member.clientUrls().isEmpty() ? "" : member.clientUrls().get(0);
    if (mayCall.test(first)) {
      return first;
    }
    return member.clientUrls().stream()
        .filter(url -> url.startsWith("https://"))
        .findFirst()
        .orElse("");
  }

  private static CompletableFuture<Answer> ask(Maintenance calls, String url) {
    if (url.isEmpty()) {
      return CompletableFuture.completedFuture(
          new Answer(url, null, new IllegalStateException("has not started yet")));
    }
    return CompletableFuture.completedFuture(url)
        .thenCompose(calls::status)
        .handle((status, failure) -> new Answer(url, status, failure));
  }

  private static boolean isFrom(Answer answer, Member member) {
    return answer.status != null && answer.status.header().memberId() == member.id();
  }

  private static Health.Survey survey(
      List<Member> members, List<Answer> direct, List<Answer> answers) {
    List<StatusResult> statuses = new ArrayList<>();
    List<Member> unasked = new ArrayList<>();
    boolean hasRoute = false;
    for (int i = 0; i < members.size(); i++) {
      Answer answer = answers.get(i);
      if (answer.status != null && isFrom(answer, members.get(i))) {
        statuses.add(answer.status);
        hasRoute |= members.get(i).clientUrls().contains(answer.url);
      } else if (answer.equals(Answer.UNASKED)) {
        unasked.add(members.get(i));
      }
    }
    return new Health.Survey(
        members.size(),
        (int) members.stream().filter(member -> !member.isLearner()).count(),
        statuses,
        direct.stream().anyMatch(answer -> answer.status == null),
        hasRoute,
        unasked);
  }

  private static MemberStatus row(Member member, Answer answer, Health.Survey survey) {
    StatusResult status = isFrom(answer, member) ? answer.status : null;
    boolean leads = member.id() == survey.leaderId();
    boolean isUnasked = answer.equals(Answer.UNASKED);
    Role role;
    String problem;
    long lag = 0;
    if (status != null) {
      long committed =
          survey.statuses().stream().mapToLong(one -> one.raft().commitIndex()).max().orElse(0);
      role = leads ? Role.LEADER : member.isLearner() ? Role.LEARNER : Role.FOLLOWER;
      problem = String.join("; ", status.errors());
      lag = Math.max(0, committed - status.raft().appliedIndex());
    } else if (isUnasked) {
      role = leads ? Role.LEADER : Role.NOT_SEEN;
      problem = "advertises no encrypted URL, so the console does not call it";
    } else if (answer.failure != null && Failures.is(answer.failure, EtcdError.PERMISSION_DENIED)) {
      role = Role.HIDDEN;
      problem = Failures.text(answer.failure);
    } else {
      boolean hasNoRoute = survey.isPartial() || !survey.canMissMembers();
      Role silent = hasNoRoute && !answer.url.isEmpty() ? Role.NOT_SEEN : Role.UNREACHABLE;
      role = leads ? Role.LEADER : silent;
      problem =
          answer.failure == null
              ? "another member answers at its URL"
              : Failures.text(answer.failure).replaceFirst("(?s) \\(Status at .*", "");
    }
    return new MemberStatus(
        member.idHex(), member.name(), member.clientUrls(), role, status, lag, problem, isUnasked);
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
