package io.cornerstone.cli.utl;

import io.cornerstone.cli.ctl.print.Fields;
import io.cornerstone.cli.ctl.print.Json;
import io.cornerstone.cli.ctl.print.Table;
import io.cornerstone.cli.ctl.print.TableView;
import io.cornerstone.cli.ctl.text.ByteSize;
import io.cornerstone.server.backup.SnapshotFile;

/** Output of {@code snapshot status}, in etcdutl's formats. */
record StatusView(SnapshotFile.Status status) implements TableView {
  @Override
  public Table table() {
    return new Table("HASH", "REVISION", "TOTAL KEYS", "TOTAL SIZE", "VERSION")
        .row(
            Long.toHexString(status.hash()),
            Long.toString(status.revision()),
            Long.toString(status.totalKeys()),
            ByteSize.of(status.totalBytes()),
            status.version());
  }

  @Override
  public String json() {
    return new Json()
        .put("hash", Long.toString(status.hash()))
        .put("revision", Long.toString(status.revision()))
        .put("totalKey", Long.toString(status.totalKeys()))
        .put("totalSize", Long.toString(status.totalBytes()))
        .put("version", Json.quoted(status.version()))
        .toString();
  }

  @Override
  public void fields(Fields fields) {
    fields
        .add("Hash", status.hash())
        .add("Revision", status.revision())
        .add("Keys", status.totalKeys())
        .add("Size", status.totalBytes())
        .add("Version", status.version());
  }
}
