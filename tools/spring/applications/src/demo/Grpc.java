package demo;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.protobuf.BoolValue;
import com.google.protobuf.Empty;
import io.grpc.BindableService;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.grpc.client.GrpcChannelBuilderCustomizer;
import org.springframework.grpc.client.GrpcChannelFactory;
import org.springframework.grpc.server.ServerBuilderCustomizer;
import org.springframework.grpc.server.lifecycle.GrpcServerLifecycle;

/** A server of Spring gRPC, whose method takes a lock, and a client that calls it. */
@EnableAutoConfiguration
public class Grpc {
  private static final MethodDescriptor<Empty, BoolValue> IS_HELD =
      MethodDescriptor.newBuilder(
              ProtoUtils.marshaller(Empty.getDefaultInstance()),
              ProtoUtils.marshaller(BoolValue.getDefaultInstance()))
          .setType(MethodDescriptor.MethodType.UNARY)
          .setFullMethodName("demo.Locks/IsHeld")
          .build();

  private final Set<String> customized = ConcurrentHashMap.newKeySet();
  private final ListAppender<ILoggingEvent> warnings = new ListAppender<>();

  Grpc() {
    warnings.start();
    ((Logger) LoggerFactory.getLogger("io.cornerstone.spring.internal.GrpcCustomizerCheck"))
        .addAppender(warnings);
  }

  public static void main(String[] arguments) throws Exception {
    // Boot 4.0 uses the starter of Spring gRPC, which has other properties.
    String host = SpringBootVersion.getVersion().startsWith("4.0.") ? "host" : "address";
    Checks.run(
        Grpc.class,
        Grpc::check,
        "spring.grpc.server." + host + "=127.0.0.1",
        "spring.grpc.server.port=0");
  }

  @Bean
  BindableService locks(Checks.Locked locked) {
    ServerCalls.UnaryMethod<Empty, BoolValue> method =
        (request, answer) -> {
          answer.onNext(BoolValue.of(locked.isHeld()));
          answer.onCompleted();
        };
    return () ->
        ServerServiceDefinition.builder("demo.Locks")
            .addMethod(IS_HELD, ServerCalls.asyncUnaryCall(method))
            .build();
  }

  @Bean
  ServerBuilderCustomizer<NettyServerBuilder> serverSettings() {
    return builder -> customized.add("server");
  }

  @Bean
  GrpcChannelBuilderCustomizer<NettyChannelBuilder> channelSettings() {
    return (target, builder) -> customized.add("channel");
  }

  @Bean
  ServerBuilderCustomizer<io.grpc.netty.NettyServerBuilder> unshadedServer() {
    return builder -> customized.add("unshaded server");
  }

  @Bean
  GrpcChannelBuilderCustomizer<io.grpc.netty.NettyChannelBuilder> unshadedChannel() {
    return (target, builder) -> customized.add("unshaded channel");
  }

  private static void check(ApplicationContext context) {
    int port = context.getBean(GrpcServerLifecycle.class).getPort();
    Channel channel = context.getBean(GrpcChannelFactory.class).createChannel("127.0.0.1:" + port);
    BoolValue answer =
        ClientCalls.blockingUnaryCall(
            channel, IS_HELD, CallOptions.DEFAULT, Empty.getDefaultInstance());
    Checks.require("a gRPC method holds the lock", answer.getValue());
    Checks.require(
        "the customizers for the shaded Netty apply",
        context.getBean(Grpc.class).customized.equals(Set.of("server", "channel")));
    List<Object> named =
        context.getBean(Grpc.class).warnings.list.stream()
            .map(line -> line.getArgumentArray()[0])
            .toList();
    Checks.require(
        "the start warns of the others",
        named.equals(List.of("unshadedServer", "unshadedChannel")));
  }
}
