package io.cornerstone.internal.text;

import io.cornerstone.client.EtcdException;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the errors about the size of a message, most of which have no {@link EtcdError}.
 *
 * <p>A <em>request</em> that is too large had no effect, so it may be sent again in parts. After a
 * <em>response</em> that is too large, a write may have been applied. gRPC has the same words for
 * both. The call that knows the request decides, and records that with {@link #ofRequest}.
 */
public final class SizeErrors {
  private static final String OF_REQUEST = "; the request is too large";

  /** How a member's memory budget, gRPC for Java and gRPC for Go refuse the size of a message. */
  private static final List<String> LIMITS =
      List.of(
          "the read exceeds",
          "response exceeds",
          "keys of the lease exceed",
          "exceeds maximum size",
          "larger than max");

  private static final Pattern JAVA_RECEIVE_LIMIT =
      Pattern.compile("gRPC message exceeds maximum size \\d+: (\\d{1,18})$");
  private static final Pattern GO_RECEIVE_LIMIT =
      Pattern.compile("grpc: received message larger than max \\((\\d{1,18}) vs\\. ");

  /** With this, etcd's gRPC proxy does not forward a request. */
  private static final Pattern GO_SEND_LIMIT =
      Pattern.compile("trying to send message larger than max \\((\\d{1,18}) vs\\. ");

  private SizeErrors() {}

  /**
   * Whether a write was refused for its own size. Its exception may come from a wrapper of the
   * client, so the type decides: a response that is too large makes a write indeterminate.
   */
  public static boolean isRequestTooLarge(EtcdException failure) {
    boolean exceedsLimitOfEtcd = failure.error().orElse(null) == EtcdError.REQUEST_TOO_LARGE;
    boolean exceedsLimitOfGrpc =
        failure.code() == StatusCode.RESOURCE_EXHAUSTED && namesLimit(textOf(failure));
    return (exceedsLimitOfEtcd || exceedsLimitOfGrpc)
        && !(failure instanceof IndeterminateException);
  }

  /** Whether a request for less data may be served. */
  public static boolean isResponseTooLarge(EtcdException failure) {
    return isResponseTooLarge(failure.code(), failure.error().orElse(null), textOf(failure));
  }

  /** Whether a request for less data may be served. */
  public static boolean isResponseTooLarge(
      StatusCode code, @Nullable EtcdError error, String text) {
    return code == StatusCode.RESOURCE_EXHAUSTED && error == null && !text.contains(OF_REQUEST);
  }

  /** Whether a text names a limit that the same request will exceed again. */
  public static boolean namesLimit(String text) {
    return LIMITS.stream().anyMatch(text::contains);
  }

  /** Whether a server or proxy in Go has not accepted a message because of its size. */
  public static boolean isReceiveLimitOfGo(StatusCode code, String text) {
    return code == StatusCode.RESOURCE_EXHAUSTED && GO_RECEIVE_LIMIT.matcher(text).lookingAt();
  }

  /** The size of a message that gRPC has stopped and that may be a request; otherwise empty. */
  public static OptionalLong messageBytes(StatusCode code, String text) {
    for (Pattern limit : List.of(JAVA_RECEIVE_LIMIT, GO_RECEIVE_LIMIT, GO_SEND_LIMIT)) {
      Matcher words = limit.matcher(text);
      if (code == StatusCode.RESOURCE_EXHAUSTED && words.lookingAt()) {
        return OptionalLong.of(Long.parseLong(words.group(1)));
      }
    }
    return OptionalLong.empty();
  }

  /** Adds to the words of gRPC that they concern the request. */
  public static String ofRequest(String text) {
    return text + OF_REQUEST;
  }

  private static String textOf(EtcdException failure) {
    return String.valueOf(failure.getMessage());
  }
}
