package io.cornerstone.spring.integration;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings of the adapters for Spring Integration.
 *
 * @param enabled Whether to provide the adapters for Spring Integration.
 * @param locks The LockRegistry.
 * @param leader The leader election.
 * @param metadata The ConcurrentMetadataStore.
 */
@ConfigurationProperties("cornerstone.integration")
record IntegrationProperties(
    @DefaultValue("true") boolean enabled,
    @DefaultValue Locks locks,
    @DefaultValue Leader leader,
    @DefaultValue Metadata metadata) {
  /**
   * The lock registry.
   *
   * @param enabled Whether to provide a LockRegistry.
   * @param prefix Prefix of the names of the locks.
   */
  record Locks(@DefaultValue("true") boolean enabled, @DefaultValue("locks/") String prefix) {}

  /**
   * The leader election.
   *
   * @param enabled Whether to campaign, and to publish OnGrantedEvent and OnRevokedEvent.
   * @param prefix Prefix of the names of the elections. By default "leaders/", the application's
   *     name and "/".
   * @param roles Roles to campaign for, beside those of Candidate beans. Without both, the role is
   *     "leader".
   */
  record Leader(
      @DefaultValue("true") boolean enabled,
      @Nullable String prefix,
      @DefaultValue List<String> roles) {}

  /**
   * The metadata store.
   *
   * @param enabled Whether to provide a ConcurrentMetadataStore.
   * @param prefix Prefix of the keys of the entries.
   */
  record Metadata(
      @DefaultValue("true") boolean enabled, @DefaultValue("metadata/") String prefix) {}
}
