package io.cornerstone.spring.internal;

import io.cornerstone.internal.text.Log;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.util.ClassUtils;

/**
 * Warns of customizers that Spring gRPC ignores because of our jars. It prefers grpc-netty-shaded,
 * which we bring, to its own grpc-netty, and no property changes that.
 */
final class GrpcCustomizerCheck implements ApplicationListener<ApplicationStartedEvent> {
  private static final String SPRING_GRPC = "org.springframework.grpc.";

  @Override
  public void onApplicationEvent(ApplicationStartedEvent event) {
    ConfigurableListableBeanFactory beans = event.getApplicationContext().getBeanFactory();
    if (beans.containsLocalBean("shadedNettyGrpcServerFactory")) {
      check(beans, SPRING_GRPC + "server.ServerBuilderCustomizer");
    }
    if (beans.containsLocalBean("shadedNettyGrpcChannelFactory")) {
      check(beans, SPRING_GRPC + "client.GrpcChannelBuilderCustomizer");
    }
  }

  private static void check(ConfigurableListableBeanFactory beans, String customizer) {
    if (!ClassUtils.isPresent(customizer, beans.getBeanClassLoader())) {
      return; // The starter of net.devh has beans of the same names.
    }
    Class<?> type = ClassUtils.resolveClassName(customizer, beans.getBeanClassLoader());
    for (String name : beans.getBeanNamesForType(type)) {
      if (beans.containsBeanDefinition(name)) {
        Class<?> builder =
            beans.getMergedBeanDefinition(name).getResolvableType().as(type).getGeneric().toClass();
        if (builder.getPackageName().equals("io.grpc.netty")) {
          Log.of(GrpcCustomizerCheck.class)
              .warn(
                  "Spring gRPC ignores the customizer {}, because it prefers the shaded Netty that Cornerstone brings; declare it for io.grpc.netty.shaded.{}",
                  name,
                  builder.getName());
        }
      }
    }
  }
}
