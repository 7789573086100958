package io.cornerstone.cli.proxy.upstream;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.cornerstone.protocol.wire.ElectionGrpc;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.LeaseGrpc;
import io.cornerstone.protocol.wire.LeaseTimeToLiveResponse;
import io.cornerstone.protocol.wire.LockGrpc;
import io.cornerstone.protocol.wire.WatchCreateRequest;
import io.cornerstone.protocol.wire.WatchGrpc;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Implements the namespace: adds a prefix to the keys in requests and removes it from those in
 * responses. It sits on the connections to the members, so the rest of the proxy sees only the keys
 * of its clients.
 *
 * <p>Keys are found by the names of their fields, at any depth.
 */
final class KeyPrefix implements ClientInterceptor {
  private static final Map<String, MethodDescriptor<?, ?>> METHODS_WITH_KEYS =
      Stream.concat(
              Stream.of(
                      KVGrpc.getServiceDescriptor(),
                      WatchGrpc.getServiceDescriptor(),
                      LockGrpc.getServiceDescriptor(),
                      ElectionGrpc.getServiceDescriptor())
                  .flatMap(service -> service.getMethods().stream()),
              Stream.of(LeaseGrpc.getLeaseTimeToLiveMethod()))
          .collect(
              Collectors.toUnmodifiableMap(MethodDescriptor::getFullMethodName, method -> method));

  private final ByteString prefix;

  KeyPrefix(ByteString prefix) {
    this.prefix = prefix;
  }

  @Override
  public <Q, R> ClientCall<Q, R> interceptCall(
      MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
    ClientCall<Q, R> call = next.newCall(method, options);
    MethodDescriptor<?, ?> typed = METHODS_WITH_KEYS.get(method.getFullMethodName());
    if (typed == null) {
      return call;
    }
    return new SimpleForwardingClientCall<>(call) {
      @Override
      public void start(ClientCall.Listener<R> listener, Metadata headers) {
        super.start(
            new SimpleForwardingClientCallListener<>(listener) {
              @Override
              public void onMessage(R response) {
                Message decoded = (Message) typed.parseResponse(method.streamResponse(response));
                super.onMessage(method.parseResponse(stream(strip(decoded))));
              }
            },
            headers);
      }

      @Override
      public void sendMessage(Q request) {
        Message decoded = (Message) typed.parseRequest(method.streamRequest(request));
        super.sendMessage(method.parseRequest(stream(rewrite(decoded, KeyPrefix.this::add))));
      }
    };
  }

  private static InputStream stream(Message message) {
    return message.toByteString().newInput();
  }

  private ByteString add(FieldDescriptor field, ByteString value) {
    return switch (field.getName()) {
      case "name" -> prefix.concat(value);
      case "key" ->
          field.getContainingType().equals(WatchCreateRequest.getDescriptor()) && value.isEmpty()
              ? prefix.concat(Span.ZERO)
              : addUnlessEmpty(value);
      case "range_end" ->
          value.equals(Span.ZERO) ? Span.ofPrefix(prefix).rangeEnd() : addUnlessEmpty(value);
      default -> value;
    };
  }

  /** An empty key must stay invalid, and an empty range end must still select a single key. */
  private ByteString addUnlessEmpty(ByteString key) {
    return key.isEmpty() ? key : prefix.concat(key);
  }

  private Message strip(Message response) {
    if (response instanceof LeaseTimeToLiveResponse lease) {
      List<ByteString> own =
          lease.getKeysList().stream()
              .filter(key -> key.startsWith(prefix))
              .map(key -> key.substring(prefix.size()))
              .toList();
      return lease.toBuilder().clearKeys().addAllKeys(own).build();
    }
    return rewrite(response, this::strip);
  }

  private ByteString strip(FieldDescriptor field, ByteString value) {
    boolean isKey = field.getName().equals("key") || field.getName().equals("name");
    return isKey && value.startsWith(prefix) ? value.substring(prefix.size()) : value;
  }

  /** Applies a change to all fields of the type bytes. */
  private static Message rewrite(
      Message message, BiFunction<FieldDescriptor, ByteString, ByteString> change) {
    Message.Builder result = message.toBuilder();
    for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
      boolean isMessage = field.getType() == FieldDescriptor.Type.MESSAGE;
      if (isMessage && field.isRepeated()) {
        for (int i = 0; i < message.getRepeatedFieldCount(field); i++) {
          result.setRepeatedField(
              field, i, rewrite((Message) message.getRepeatedField(field, i), change));
        }
      } else if (isMessage && message.hasField(field)) {
        result.setField(field, rewrite((Message) message.getField(field), change));
      } else if (field.getType() == FieldDescriptor.Type.BYTES
          && field.getContainingOneof() == null) {
        result.setField(field, change.apply(field, (ByteString) message.getField(field)));
      }
    }
    return result.build();
  }
}
