package io.cornerstone.spring.internal;

import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Credentials;
import org.springframework.boot.context.properties.bind.Binder;

/** Creates the configuration of a client from the application's settings. */
public final class ClientConfigs {
  private ClientConfigs() {}

  /**
   * Reads {@code cornerstone.*}; works before an application context exists.
   *
   * @throws SetupException if a setting is invalid
   */
  public static ClientConfig from(Binder binder) {
    CornerstoneProperties properties = CornerstoneProperties.bind(binder);
    ClientConfig config =
        ClientConfig.DEFAULT
            .withEndpoints(properties.endpoints())
            .withKeyPrefix(properties.keyPrefix())
            .withCallTimeout(properties.callTimeout())
            .withConnectTimeout(properties.connectTimeout())
            .withMemberSyncInterval(properties.memberSyncInterval());
    String user = properties.username();
    String password = properties.password();
    return user == null
        ? config
        : config.withCredentials(new Credentials(user, password == null ? "" : password));
  }
}
