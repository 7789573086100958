package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.print.Fields;
import io.cornerstone.cli.ctl.print.Json;
import io.cornerstone.cli.ctl.print.Text;
import io.cornerstone.cli.ctl.print.View;
import io.cornerstone.client.Header;
import io.cornerstone.client.maintenance.Alarm;
import io.cornerstone.client.maintenance.Alarm.Kind;
import java.util.List;

record AlarmView(Header header, List<Alarm> alarms) implements View {
  @Override
  public void simple(Text text) {
    for (Alarm alarm : alarms) {
      text.line(
          "memberID:%s alarm:%s ", Long.toUnsignedString(alarm.memberId()), word(alarm.kind()));
    }
  }

  @Override
  public String json() {
    return new Json()
        .header(header)
        .add(
            "alarms",
            alarms.stream()
                .map(alarm ->
                    new Json()
                        .addId("memberID", alarm.memberId())
                        .add("alarm", number(alarm.kind())))
                .toList())
        .toString();
  }

  @Override
  public void fields(Fields fields) {
    fields.header(header);
    for (Alarm alarm : alarms) {
      fields.addId("MemberID", alarm.memberId()).add("AlarmType", word(alarm.kind())).blank();
    }
  }

  /** Returns etcd's name of an alarm. */
  static String word(Kind kind) {
    return switch (kind) {
      case NO_SPACE -> "NOSPACE";
      case CORRUPT -> "CORRUPT";
      case OTHER -> "UNKNOWN";
    };
  }

  private static long number(Kind kind) {
    return switch (kind) {
      case NO_SPACE -> 1;
      case CORRUPT -> 2;
      case OTHER -> 3;
    };
  }
}
