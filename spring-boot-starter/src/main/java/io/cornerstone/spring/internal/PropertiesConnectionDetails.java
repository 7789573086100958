package io.cornerstone.spring.internal;

import io.cornerstone.client.ClientConfig;
import io.cornerstone.spring.CornerstoneConnectionDetails;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.NoSuchSslBundleException;
import org.springframework.boot.ssl.SslBundle;

/** The connection that the properties describe. */
public final class PropertiesConnectionDetails implements CornerstoneConnectionDetails {
  private final CornerstoneProperties properties;
  private final Function<String, SslBundle> bundles;

  /**
   * @param bundles finds a bundle by its name, or throws {@link NoSuchSslBundleException}
   */
  public PropertiesConnectionDetails(
      CornerstoneProperties properties, Function<String, SslBundle> bundles) {
    this.properties = properties;
    this.bundles = bundles;
  }

  @Override
  public List<String> getEndpoints() {
    return properties.endpoints();
  }

  @Override
  public @Nullable String getUsername() {
    return properties.username();
  }

  @Override
  public @Nullable String getPassword() {
    return properties.password();
  }

  @Override
  public @Nullable Path getPasswordFile() {
    String file = Objects.requireNonNullElse(properties.passwordFile(), "").strip();
    return file.isEmpty() ? null : SetupException.set("password-file", Path::of, file);
  }

  @Override
  public @Nullable String getToken() {
    return properties.token();
  }

  @Override
  public @Nullable Supplier<String> getTokenSupplier() {
    String file = properties.tokenFile();
    return file == null || file.isEmpty()
        ? null
        : SetupException.set("token-file", ClientConfig::fromProperties, Map.of("token-file", file))
            .tokenSupplier()
            .orElse(null);
  }

  @Override
  public @Nullable SslBundle getSslBundle() {
    String name = properties.ssl().bundle();
    try {
      return name == null || name.isEmpty() ? null : bundles.apply(name);
    } catch (NoSuchSslBundleException e) {
      throw SetupException.invalid(
          "cornerstone.ssl.bundle", "spring.ssl.bundle has no bundle named " + name);
    }
  }
}
