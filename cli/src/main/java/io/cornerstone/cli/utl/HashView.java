package io.cornerstone.cli.utl;

import io.cornerstone.cli.ctl.print.Fields;
import io.cornerstone.cli.ctl.print.Json;
import io.cornerstone.cli.ctl.print.Table;
import io.cornerstone.cli.ctl.print.TableView;
import io.cornerstone.server.mvcc.KvHash;

/** Output of {@code utl hashkv}, in etcdutl's formats. */
record HashView(KvHash hash) implements TableView {
  @Override
  public Table table() {
    return new Table("HASH", "HASH REVISION", "COMPACT REVISION")
        .row(
            Integer.toUnsignedString(hash.hash()),
            Long.toString(hash.revision()),
            Long.toString(hash.compactRevision()));
  }

  @Override
  public String json() {
    return new Json()
        .put("hash", Integer.toUnsignedString(hash.hash()))
        .put("hashRevision", Long.toString(hash.revision()))
        .put("compactRevision", Long.toString(hash.compactRevision()))
        .toString();
  }

  @Override
  public void fields(Fields fields) {
    fields
        .add("Hash", Integer.toUnsignedString(hash.hash()))
        .add("Hash revision", hash.revision())
        .add("Compact revision", hash.compactRevision());
  }
}
