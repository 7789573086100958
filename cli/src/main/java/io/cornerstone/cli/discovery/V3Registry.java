package io.cornerstone.cli.discovery;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.RangeRequest;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The registry of etcd's v3 discovery: the keys below {@code /_etcd/registry/TOKEN/}. */
final class V3Registry implements Registry {
  private final RegistryClient client;
  private final String prefix;

  V3Registry(RegistryClient client, String token) {
    this.client = client;
    this.prefix = "/_etcd/registry/" + token + "/";
  }

  @Override
  public Optional<String> size() throws IOException {
    final RangeRequest get = RangeRequest.newBuilder().setKey(below("_config/size")).build();
    return client.call(kv -> kv.range(get)).getKvsList().stream()
        .findAny()
        .map(entry -> entry.getValue().toStringUtf8());
  }

  @Override
  public List<Registration> members() throws IOException {
    // 0 is the character after the slash.
    final RangeRequest all =
        RangeRequest.newBuilder().setKey(below("members/")).setRangeEnd(below("members0")).build();
    return Registration.inOrder(client.call(kv -> kv.range(all)).getKvsList());
  }

  @Override
  public String key(long memberId) {
    return prefix + "members/" + Long.toHexString(memberId);
  }

  @Override
  public void register(String key, String member) throws IOException {
    final PutRequest put =
        PutRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8(key))
            .setValue(ByteString.copyFromUtf8(member))
            .build();
    var _ = client.call(kv -> kv.put(put));
  }

  private ByteString below(String name) {
    return ByteString.copyFromUtf8(prefix + name);
  }
}
