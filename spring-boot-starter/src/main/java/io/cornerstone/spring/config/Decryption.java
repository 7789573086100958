package io.cornerstone.spring.config;

import io.cornerstone.internal.text.Log;
import io.cornerstone.spring.internal.SetupException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cloud.bootstrap.encrypt.KeyProperties;
import org.springframework.cloud.bootstrap.encrypt.RsaProperties;
import org.springframework.cloud.bootstrap.encrypt.TextEncryptorUtils;
import org.springframework.cloud.context.encrypt.EncryptorFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.security.crypto.encrypt.TextEncryptor;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/** Decrypts {@code {cipher}} values as Spring Cloud does for files, which it reads earlier. */
final class Decryption {
  /** Without Spring Cloud, the values of files stay encrypted too. */
  static final Decryption NONE = new Decryption(null, true);

  private static final Log LOG = Log.of(Decryption.class);
  private static final String PREFIX = "{cipher}";

  private final @Nullable Supplier<UnaryOperator<String>> decryptor;
  private final boolean failsOnError;

  private Decryption(@Nullable Supplier<UnaryOperator<String>> decryptor, boolean failsOnError) {
    this.decryptor = decryptor;
    this.failsOnError = failsOnError;
  }

  static Decryption of(ConfigurableApplicationContext context) {
    Binder binder = Binder.get(context.getEnvironment());
    boolean isAvailable =
        Stream.of(
                "org.springframework.cloud.bootstrap.encrypt.TextEncryptorUtils",
                "org.springframework.security.crypto.encrypt.TextEncryptor")
            .allMatch(name -> ClassUtils.isPresent(name, context.getClassLoader()));
    if (!isAvailable
        || !binder
            .bind("spring.cloud.decrypt-environment-post-processor.enabled", Boolean.class)
            .orElse(true)) {
      return NONE;
    }
    return new Decryption(
        SingletonSupplier.of(() -> OfSpringCloud.find(binder, context.getBeanFactory())),
        binder.bind("encrypt.fail-on-error", Boolean.class).orElse(true));
  }

  /**
   * Returns the source with plain values.
   *
   * @throws SetupException if a value cannot be decrypted
   */
  EnumerablePropertySource<?> apply(EnumerablePropertySource<?> source) {
    Map<String, Object> plain = new LinkedHashMap<>();
    boolean hasCipher = false;
    for (String name : source.getPropertyNames()) {
      Object value = source.getProperty(name);
      if (decryptor != null && value instanceof String text && text.startsWith(PREFIX)) {
        value = decrypt(decryptor, name, text.substring(PREFIX.length()));
        hasCipher = true;
      }
      plain.put(name, value);
    }
    return hasCipher ? new MapPropertySource(source.getName(), plain) : source;
  }

  private String decrypt(Supplier<UnaryOperator<String>> decryptor, String name, String cipher) {
    try {
      return decryptor.get().apply(cipher);
    } catch (RuntimeException e) {
      if (failsOnError) {
        throw new SetupException(
            "The imported property " + name + " cannot be decrypted.",
            "Correct its value, or set encrypt.key or encrypt.key-store in the application's own files.",
            e);
      }
      LOG.warn("the imported property {} cannot be decrypted, and is empty", name);
      return "";
    }
  }

  /** A class of its own, which is loaded only if the libraries are there. */
  private static final class OfSpringCloud {
    static UnaryOperator<String> find(Binder binder, BeanFactory beans) {
      KeyProperties keys = binder.bindOrCreate(KeyProperties.PREFIX, KeyProperties.class);
      TextEncryptor encryptor;
      if (!TextEncryptorUtils.keysConfigured(keys)) {
        encryptor = beans.getBean("textEncryptor", TextEncryptor.class); // Of the bootstrap.
      } else if (keys.getKeyStore().getLocation() == null) {
        encryptor = new EncryptorFactory(keys.getSalt()).create(keys.getKey());
      } else {
        encryptor =
            TextEncryptorUtils.createTextEncryptor(
                keys, binder.bindOrCreate(RsaProperties.PREFIX, RsaProperties.class));
      }
      return encryptor::decrypt;
    }
  }
}
