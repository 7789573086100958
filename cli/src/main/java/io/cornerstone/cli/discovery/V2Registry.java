package io.cornerstone.cli.discovery;

import io.cornerstone.cli.v2.client.V2Client;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The registry of etcd's v2 discovery: a directory with one key per member, named by its id. */
final class V2Registry implements Registry {
  private final V2Client directory;

  V2Registry(V2Client directory) {
    this.directory = directory;
  }

  @Override
  public Optional<String> size() throws IOException {
    return value("/_config/size");
  }

  @Override
  public List<Registration> members() throws IOException {
    return directory.get("").stream()
        .flatMap(found -> found.children().stream())
        .filter(node -> !node.path().isEmpty() && String.valueOf(node.value()).contains("="))
        .map(node ->
            new Registration(
                node.path().substring(node.path().lastIndexOf('/')),
                String.valueOf(node.value()),
                node.createdIndex()))
        .sorted(Comparator.comparingLong(Registration::createRevision))
        .toList();
  }

  @Override
  public String key(long memberId) {
    return "/" + Long.toHexString(memberId);
  }

  @Override
  public void register(String key, String member) throws IOException {
    if (!directory.create(key, member) && !value(key).equals(Optional.of(member))) {
      throw new Registry.RefusedException("found duplicate id");
    }
  }

  private Optional<String> value(String path) throws IOException {
    return directory.get(path).map(found -> found.node().value());
  }
}
