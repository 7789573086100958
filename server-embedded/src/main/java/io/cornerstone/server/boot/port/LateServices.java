package io.cornerstone.server.boot.port;

import io.cornerstone.server.http.MethodLookup;
import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The services of a port, set after the port is bound. Ports are bound first, because member ids
 * may depend on the port that the system picks, and because a port in use must be detected before
 * data is written.
 */
public final class LateServices extends HandlerRegistry {
  private volatile Map<String, Supplier<ServerServiceDefinition>> services = Map.of();

  private volatile MethodLookup more = name -> null;

  void alsoServe(MethodLookup others) {
    more = others;
  }

  /** Sets the services. Definitions with the same name are parts of one service. */
  public void serve(List<ServerServiceDefinition> definitions) {
    final Map<String, ServerServiceDefinition.Builder> joined = new HashMap<>();
    for (ServerServiceDefinition part : definitions) {
      final String name = part.getServiceDescriptor().getName();
      part.getMethods()
          .forEach(joined.computeIfAbsent(name, ServerServiceDefinition::builder)::addMethod);
    }
    final Map<String, Supplier<ServerServiceDefinition>> byName = new HashMap<>();
    joined.forEach((name, parts) -> {
      final ServerServiceDefinition service = parts.build();
      byName.put(name, () -> service);
    });
    serve(byName);
  }

  /** Sets the services by their full names. A supplier is asked for each call of its service. */
  void serve(Map<String, Supplier<ServerServiceDefinition>> byName) {
    services = byName;
  }

  /** Returns the method of this name; null if there is none. */
  @Nullable ServerMethodDefinition<?, ?> find(String fullMethodName) {
    return find(services, fullMethodName);
  }

  private static @Nullable ServerMethodDefinition<?, ?> find(
      Map<String, Supplier<ServerServiceDefinition>> known, String fullMethodName) {
    final Supplier<ServerServiceDefinition> service = known.get(serviceOf(fullMethodName));
    return service == null ? null : service.get().getMethod(fullMethodName);
  }

  private static String serviceOf(String fullMethodName) {
    return fullMethodName.substring(0, Math.max(0, fullMethodName.lastIndexOf('/')));
  }

  @Override
  public ServerMethodDefinition<?, ?> lookupMethod(
      String fullMethodName, @Nullable String authority) {
    final Map<String, Supplier<ServerServiceDefinition>> known = services;
    final ServerMethodDefinition<?, ?> own = find(known, fullMethodName);
    final ServerMethodDefinition<?, ?> method = own == null ? more.find(fullMethodName) : own;
    return method == null
        ? refusing(fullMethodName, unknown(known.keySet(), fullMethodName))
        : method;
  }

  /** Returns etcd's error for an unknown method, since some clients match its text. */
  private static Status unknown(Set<String> known, String fullMethodName) {
    final String service = serviceOf(fullMethodName);
    return Status.UNIMPLEMENTED.withDescription(
        known.contains(service)
            ? "unknown method "
                + fullMethodName.substring(service.length() + 1)
                + " for service "
                + service
            : "unknown service " + service);
  }

  private static ServerMethodDefinition<byte[], byte[]> refusing(
      String fullMethodName, Status status) {
    final MethodDescriptor<byte[], byte[]> method =
        MethodDescriptor.<byte[], byte[]>newBuilder()
            .setType(MethodDescriptor.MethodType.UNKNOWN)
            .setFullMethodName(fullMethodName)
            .setRequestMarshaller(new BytesMarshaller())
            .setResponseMarshaller(new BytesMarshaller())
            .build();
    return ServerMethodDefinition.create(
        method,
        (call, headers) -> {
          call.close(status, new Metadata());
          return new ServerCall.Listener<>() {};
        });
  }

  /** Passes bytes through unchanged. */
  private static final class BytesMarshaller implements MethodDescriptor.Marshaller<byte[]> {
    @Override
    public InputStream stream(byte[] value) {
      return new ByteArrayInputStream(value);
    }

    @Override
    public byte[] parse(InputStream stream) {
      try {
        return stream.readAllBytes();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
