package io.cornerstone.protocol.library;

import com.google.protobuf.CodedOutputStream;
import io.cornerstone.internal.text.Log;
import io.grpc.LoadBalancerRegistry;
import io.grpc.NameResolverRegistry;
import java.net.URL;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds gRPC and protobuf jars that cannot work, before they fail with a linkage error on some
 * thread. It looks up a few class files without loading them, and initializes protobuf. A version
 * that it cannot determine, as in a merged jar, counts as good.
 */
public final class LibraryCheck {
  /** The oldest release with the API that client and server use. It is not supported. */
  private static final int GRPC_MINOR_MIN = 60;

  private static final int GRPC_MINOR_SUPPORTED = 63;

  /** jetcd 0.8.7 brings grpc-netty 1.82, which works beside grpc-core 1.86. */
  private static final int TRANSPORT_LAG_MAX = 4;

  private final Function<String, Optional<String>> classUrls;

  /**
   * @param classUrls returns the URL of the class with a given name, if there is one
   */
  LibraryCheck(Function<String, Optional<String>> classUrls) {
    this.classUrls = classUrls;
  }

  /**
   * Returns one line with the versions found and the fix, if client and server cannot run on the
   * libraries of this class loader. The first call logs a warning about other mixed jars.
   */
  public static Optional<String> problem() {
    return Installed.PROBLEM;
  }

  /**
   * Checks that gRPC can create channels. Call only if there is no {@link #problem}, since this
   * loads classes of gRPC.
   *
   * @throws IllegalStateException with the fix, if a merged jar has lost gRPC's service files
   */
  public static void requireServiceFiles() {
    if (NameResolverRegistry.getDefaultRegistry().getProviderForScheme("dns") == null
        || LoadBalancerRegistry.getDefaultRegistry().getProvider("pick_first") == null) {
      throw new IllegalStateException(
          "Cornerstone needs the files in META-INF/services of grpc-core, but those of another jar"
              + " have replaced them: merge these files, in maven-shade with the"
              + " ServicesResourceTransformer");
    }
  }

  Optional<String> findProblem() {
    return protobufProblem().or(this::grpcProblem).map(this::afterOfferOfKit);
  }

  /** The test kit's gRPC may be the cause, and a user of another client needs none of it. */
  private String afterOfferOfKit(String finding) {
    return has("io.cornerstone.testkit.cluster.TestCluster")
        ? "The libraries of this project do not fit. If only its tests use Cornerstone, replace"
            + " cornerstone-client-testkit by cornerstone-testkit-standalone, which changes none of"
            + " your jars. Otherwise: "
            + finding
        : finding;
  }

  /** Looks for the classes that the generated messages need, which also works in a merged jar. */
  private Optional<String> protobufProblem() {
    if (!has("com.google.protobuf.Message")
        || (has("com.google.protobuf.GeneratedMessageV3")
            && has("com.google.protobuf.MapFieldReflectionAccessor"))) {
      return Optional.empty();
    }
    String found =
        version("protobuf-java", "com.google.protobuf.Message")
            .map(JarVersion::toString)
            .orElse("another version");
    return Optional.of(
        "Cornerstone needs protobuf-java 3.25.x, or 4.x from 4.28, but found "
            + found
            + ": import com.google.protobuf:protobuf-bom with such a version, and remove other"
            + " protobuf versions from the build");
  }

  /** These three jars use each other's internal classes, which change with every release. */
  private Optional<String> grpcProblem() {
    List<JarVersion> jars =
        Stream.of(
                version("grpc-api", "io.grpc.Channel"),
                core(),
                version("grpc-netty-shaded", "io.grpc.netty.shaded.io.grpc.netty.Utils"))
            .flatMap(Optional::stream)
            .toList();
    if (jars.stream()
        .allMatch(jar -> jar.isSameRelease(jars.get(0)) && !jar.isBefore(1, GRPC_MINOR_MIN))) {
      return Optional.empty();
    }
    return Optional.of(
        "Cornerstone needs gRPC jars of one version, 1."
            + GRPC_MINOR_SUPPORTED
            + " or newer, but found "
            + jars.stream().map(JarVersion::toString).collect(Collectors.joining(", "))
            + ": import io.grpc:grpc-bom with such a version, and remove other gRPC versions from"
            + " the build");
  }

  /**
   * Returns a warning if the transport of another library, such as jetcd, lags behind grpc-core.
   * Client and server do not use it, but their dependencies may be the cause.
   */
  Optional<String> findWarning() {
    JarVersion other = version("grpc-netty", "io.grpc.netty.NettyChannelBuilder").orElse(null);
    JarVersion core = core().orElse(null);
    if (other == null
        || core == null
        || !other.isBefore(core.major(), core.minor() - TRANSPORT_LAG_MAX)) {
      return Optional.empty();
    }
    return Optional.of(
        afterOfferOfKit(
            "found "
                + other
                + " beside "
                + core
                + ", so libraries that use grpc-netty, such as jetcd, may fail: import io.grpc:grpc-bom:"
                + (other.isBefore(1, GRPC_MINOR_SUPPORTED)
                    ? "1." + GRPC_MINOR_SUPPORTED + ".0"
                    : other.text())));
  }

  private Optional<JarVersion> core() {
    return version("grpc-core", "io.grpc.internal.GrpcUtil");
  }

  private Optional<JarVersion> version(String artifact, String className) {
    return classUrls.apply(className).flatMap(url -> JarVersion.parse(artifact, url));
  }

  private boolean has(String className) {
    return classUrls.apply(className).isPresent();
  }

  /** The result for the class loader of this class, determined on first use. */
  private static final class Installed {
    static final Optional<String> PROBLEM = check();

    private static Optional<String> check() {
      LibraryCheck check = new LibraryCheck(Installed::classUrl);
      Optional<String> problem = check.findProblem().or(Installed::initializeProtobuf);
      if (problem.isEmpty()) {
        check.findWarning().ifPresent(Log.of(LibraryCheck.class)::warn);
      }
      return problem;
    }

    /** Older versions fail here if the JVM denies memory access through Unsafe (JEP 498). */
    private static Optional<String> initializeProtobuf() {
      try {
        var _ = CodedOutputStream.computeStringSizeNoTag("");
        return Optional.empty();
      } catch (ExceptionInInitializerError | NoClassDefFoundError e) {
        return Optional.of(
            "Cornerstone cannot initialize protobuf-java ("
                + Objects.requireNonNullElse(e.getCause(), e)
                + "). If the JVM denies sun.misc.Unsafe, start it with"
                + " --sun-misc-unsafe-memory-access=warn, or use protobuf-java 4.36.2 or a later 4.x");
      }
    }

    private static Optional<String> classUrl(String className) {
      return Optional.ofNullable(LibraryCheck.class.getClassLoader())
          .map(loader -> loader.getResource(className.replace('.', '/') + ".class"))
          .map(URL::toString);
    }
  }
}
