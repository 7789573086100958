package io.cornerstone.cli.ctl.print;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Header;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Checks the output formats. */
class PrintTest {
  private static final KeyValue KV =
      new KeyValue(Bytes.of("k"), Bytes.fromHex("ff0a"), 1, 2, 3, LeaseId.NONE);

  @Test
  void jsonOmitsDefaults() {
    Json json =
        new Json()
            .header(new Header(-1, 2, 0, 4))
            .add("none", 0)
            .add("empty", "")
            .add("false", false)
            .add("list", List.of())
            .addTexts("texts", List.of("a", "<&>\"\\\u0001\u2028"))
            .add("kv", Json.of(KV));
    assertThat(json)
        .hasToString(
            "{\"header\":{\"cluster_id\":18446744073709551615,\"member_id\":2,\"raft_term\":4},"
                + "\"texts\":[\"a\",\"\\u003c\\u0026\\u003e\\\"\\\\\\u0001\\u2028\"],"
                + "\"kv\":{\"key\":\"aw==\",\"create_revision\":1,\"mod_revision\":2,\"version\":3,"
                + "\"value\":\"/wo=\"}}");
    assertThat(new Json().header(Header.NONE)).hasToString("{}");
  }

  @Test
  void simpleTextKeepsBytes() {
    assertThat(simple(false, false, text -> text.kv(KV)))
        .isEqualTo(new byte[] {'k', '\n', (byte) 0xff, '\n', '\n'});
    assertThat(simple(true, true, text -> text.kv(KV)))
        .isEqualTo("\\xff\\x0a\n".getBytes(StandardCharsets.UTF_8));
    assertThat(simple(false, false, text -> text.line("100%")))
        .isEqualTo("100%\n".getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void jsonInPartsEqualsJsonAsAWhole() {
    for (int field = 0; field < 4; field++) {
      boolean hasFirst = field % 2 == 1;
      boolean hasLast = field / 2 == 1;
      for (List<KeyValue> kvs : List.of(List.<KeyValue>of(), List.of(KV), List.of(KV, KV))) {
        Json first = new Json().add("a", hasFirst);
        byte[] parts =
            written(out -> first.writeWith("kvs", kvs, new Json().add("z", hasLast), out));

        assertThat(first.add("kvs", kvs.stream().map(Json::of).toList()).add("z", hasLast))
            .hasToString(new String(parts, StandardCharsets.UTF_8));
      }
    }
  }

  private static byte[] simple(boolean isHex, boolean valuesOnly, Consumer<Text> write) {
    return written(out -> write.accept(new Text(out, new Text.Style(isHex, valuesOnly))));
  }

  private static byte[] written(Consumer<Output> write) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    Output out = new Output(all::writeBytes);
    write.accept(out);
    out.flush();
    return all.toByteArray();
  }

  @Test
  void tablesCenterTitlesAndAlignCellsRight() {
    Table table = new Table("ID", "NAME").row("12345", "a").row("1", "");
    assertThat(table)
        .hasToString(
            """
            +-------+------+
            |  ID   | NAME |
            +-------+------+
            | 12345 |    a |
            |     1 |      |
            +-------+------+
            """);
    assertThatIllegalArgumentException().isThrownBy(() -> table.row("1"));
  }
}
