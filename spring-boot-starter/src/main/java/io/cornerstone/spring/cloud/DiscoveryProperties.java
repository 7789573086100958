package io.cornerstone.spring.cloud;

import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings of registration and discovery.
 *
 * @param enabled Whether to provide a DiscoveryClient and a ServiceRegistry.
 * @param prefix Prefix of the keys of all services.
 * @param register Whether this application registers itself.
 * @param awaitReady Whether it registers only after its runners have returned.
 * @param serviceName Name to register under. By default the application's name.
 * @param instanceId Id of this instance. By default its host and port.
 * @param host Host to register. By default server.address, or else an address of this machine.
 * @param port Port to register. By default that of the web server. An application without a port is
 *     not registered.
 * @param secure Whether callers use HTTPS. By default they do if the web server has SSL.
 * @param metadata Metadata of this instance.
 * @param drainDelay Time between unregistering and the shutdown of the web server, in which callers
 *     learn of it.
 * @param watchServices Whether to watch all services, and publish a HeartbeatEvent when one appears
 *     or disappears. By default only in a Spring Cloud Gateway.
 */
@ConfigurationProperties("cornerstone.discovery")
record DiscoveryProperties(
    @DefaultValue("true") boolean enabled,
    @DefaultValue("services/") String prefix,
    @DefaultValue("true") boolean register,
    @DefaultValue("true") boolean awaitReady,
    @Nullable String serviceName,
    @Nullable String instanceId,
    @Nullable String host,
    @Nullable Integer port,
    @Nullable Boolean secure,
    @DefaultValue Map<String, String> metadata,
    @DefaultValue("250ms") Duration drainDelay,
    @Nullable Boolean watchServices) {}
