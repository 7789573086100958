package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.print.Fields;
import io.cornerstone.cli.ctl.print.Json;
import io.cornerstone.cli.ctl.print.Table;
import io.cornerstone.cli.ctl.print.TableView;
import io.cornerstone.cli.ctl.print.Text;
import io.cornerstone.cli.ctl.print.View;
import io.cornerstone.client.Header;
import io.cornerstone.client.cluster.Member;
import io.cornerstone.client.cluster.MemberAddResult;
import io.cornerstone.client.cluster.MemberListResult;
import java.util.ArrayList;
import java.util.List;

/** Results of the member commands. */
final class MemberViews {
  private MemberViews() {}

  record Listed(MemberListResult result) implements TableView {
    @Override
    public Table table() {
      Table table = new Table("ID", "STATUS", "NAME", "PEER ADDRS", "CLIENT ADDRS", "IS LEARNER");
      for (Member member : result.members()) {
        table.row(
            member.idHex(),
            member.name().isEmpty() ? "unstarted" : "started",
            member.name(),
            String.join(",", member.peerUrls()),
            String.join(",", member.clientUrls()),
            Boolean.toString(member.isLearner()));
      }
      return table;
    }

    @Override
    public String json() {
      return MemberViews.json(result, false);
    }

    @Override
    public String hexJson() {
      return MemberViews.json(result, true);
    }

    @Override
    public void fields(Fields fields) {
      MemberViews.fields(fields, result.header(), result.members());
    }
  }

  /**
   * Result of a change to a member.
   *
   * @param done the change as it is printed between the ids of member and cluster
   */
  record Changed(MemberListResult result, long memberId, String done) implements View {
    @Override
    public void simple(Text text) {
      text.line("Member %16x %s cluster %16x", memberId, done, result.header().clusterId());
    }

    @Override
    public String json() {
      return MemberViews.json(result, false);
    }

    @Override
    public String hexJson() {
      return MemberViews.json(result, true);
    }

    @Override
    public void fields(Fields fields) {
      MemberViews.fields(fields, result.header(), result.members());
    }
  }

  /**
   * Result of adding a member.
   *
   * @param name name with which the new member has to be started
   */
  record Added(MemberAddResult result, String name) implements View {
    @Override
    public void simple(Text text) {
      Member added = result.member();
      text.line("Member %16x added to cluster %16x", added.id(), result.header().clusterId());
      List<String> cluster = new ArrayList<>();
      for (Member member : sorted(result.members())) {
        String called = member.id() == added.id() ? name : member.name();
        member.peerUrls().forEach(url -> cluster.add(called + "=" + url));
      }
      text.line("");
      text.line("ETCD_NAME=\"%s\"", name);
      text.line("ETCD_INITIAL_CLUSTER=\"%s\"", String.join(",", cluster));
      text.line("ETCD_INITIAL_ADVERTISE_PEER_URLS=\"%s\"", String.join(",", added.peerUrls()));
      text.line("ETCD_INITIAL_CLUSTER_STATE=\"existing\"");
    }

    @Override
    public String json() {
      return json(false);
    }

    @Override
    public String hexJson() {
      return json(true);
    }

    private String json(boolean isHex) {
      return withHeader(result.header(), isHex)
          .add("member", MemberViews.json(result.member(), isHex))
          .add("members", MemberViews.json(result.members(), isHex))
          .toString();
    }

    @Override
    public void fields(Fields fields) {
      MemberViews.fields(fields, result.header(), List.of(result.member()));
    }
  }

  /** Sorts members by id, as in the member list. */
  private static List<Member> sorted(List<Member> members) {
    return members.stream().sorted((a, b) -> Long.compareUnsigned(a.id(), b.id())).toList();
  }

  private static String json(MemberListResult result, boolean isHex) {
    return withHeader(result.header(), isHex)
        .add("members", json(result.members(), isHex))
        .toString();
  }

  private static Json withHeader(Header header, boolean isHex) {
    if (!isHex) {
      return new Json().header(header);
    }
    Json fields =
        new Json()
            .add("cluster_id", Long.toHexString(header.clusterId()))
            .add("member_id", Long.toHexString(header.memberId()))
            .add("revision", header.revision())
            .addId("raft_term", header.raftTerm());
    return new Json().add("header", fields);
  }

  private static List<Json> json(List<Member> members, boolean isHex) {
    return members.stream().map(member -> json(member, isHex)).toList();
  }

  private static Json json(Member member, boolean isHex) {
    Json withId =
        isHex
            ? new Json().add("ID", Long.toHexString(member.id()))
            : new Json().addId("ID", member.id());
    return withId
        .add("name", member.name())
        .addTexts("peerURLs", member.peerUrls())
        .addTexts("clientURLs", member.clientUrls())
        .add("isLearner", member.isLearner());
  }

  private static void fields(Fields fields, Header header, List<Member> members) {
    fields.header(header);
    for (Member member : members) {
      fields.addId("ID", member.id()).addText("Name", member.name());
      member.peerUrls().forEach(url -> fields.addText("PeerURL", url));
      member.clientUrls().forEach(url -> fields.addText("ClientURL", url));
      fields.add("IsLearner", member.isLearner()).blank();
    }
  }
}
