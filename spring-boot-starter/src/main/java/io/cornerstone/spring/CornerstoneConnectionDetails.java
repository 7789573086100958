package io.cornerstone.spring;

import io.cornerstone.client.ClientConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.service.connection.ConnectionDetails;
import org.springframework.boot.ssl.SslBundle;

/**
 * Where the cluster is, and how to log in. A bean of this type replaces the properties {@code
 * cornerstone.endpoints}, {@code username}, {@code password}, {@code password-file}, {@code token},
 * {@code token-file} and {@code ssl.bundle}.
 */
public interface CornerstoneConnectionDetails extends ConnectionDetails {
  /** The members of the cluster, in the forms of {@link ClientConfig#withEndpoints}. */
  List<String> getEndpoints();

  /** The user to log in as; null for none. */
  default @Nullable String getUsername() {
    return null;
  }

  /** The password of the user; null for none. */
  default @Nullable String getPassword() {
    return null;
  }

  /**
   * A file with the password, instead of a fixed one; null for none. See {@link
   * ClientConfig#withPasswordFile}.
   */
  default @Nullable Path getPasswordFile() {
    return null;
  }

  /** A token of another issuer, instead of a user; null for none. Nothing renews it. */
  default @Nullable String getToken() {
    return null;
  }

  /**
   * The source of such tokens, instead of a user or a fixed token; null for none. See {@link
   * ClientConfig#withTokenSupplier}.
   */
  default @Nullable Supplier<String> getTokenSupplier() {
    return null;
  }

  /**
   * The trusted certificates and the client's key; null for none. The client asks again during each
   * handshake, so a renewed bundle applies to new connections. It must not block.
   */
  default @Nullable SslBundle getSslBundle() {
    return null;
  }
}
