package io.cornerstone.cli.ctl.run;

import io.cornerstone.cli.ctl.print.Form;
import io.cornerstone.cli.ctl.print.TableView;
import io.cornerstone.cli.ctl.print.Text;
import io.cornerstone.cli.ctl.print.View;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.client.internal.GrpcClient;
import io.cornerstone.internal.environment.Completions;
import io.cornerstone.internal.net.PlainEndpoints;
import io.cornerstone.internal.net.UrlLogins;
import io.cornerstone.internal.text.PasswordHint;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * The shared state of a command: console, global options and client. Closing it closes the client.
 */
public final class Context implements AutoCloseable {
  private final Console console;
  private final GlobalOptions options;
  private final List<String> tail;
  private @Nullable ClientConfig config;
  private @Nullable Client client;
  private volatile boolean acceptsAnyCluster;
  private volatile boolean hasTimedOut;
  private volatile boolean hasSeenQuorum;

  /**
   * @param tail the arguments after {@code --}
   */
  public Context(Console console, GlobalOptions options, List<String> tail) {
    this.console = console;
    this.options = options;
    this.tail = List.copyOf(tail);
  }

  public Console console() {
    return console;
  }

  public GlobalOptions options() {
    return options;
  }

  /** Returns the arguments after {@code --}; empty if there are none. */
  public List<String> tail() {
    return tail;
  }

  /** Returns the configuration of the client. Only the first call may prompt for a password. */
  public synchronized ClientConfig config() {
    ClientConfig made = config;
    if (made == null) {
      made = options.config(console);
      config = made;
    }
    return made;
  }

  /** Lets the clients work even if the endpoints belong to different clusters. Call it first. */
  public void acceptAnyCluster() {
    acceptsAnyCluster = true;
  }

  /** Returns the client, which is created by the first call. */
  public synchronized Client client() {
    Client made = client;
    if (made == null) {
      made = open(config());
      client = made;
    }
    return made;
  }

  /**
   * Creates a client for one endpoint, which the caller must close. A plain endpoint gets no TLS
   * settings, since they are meant for the other endpoints of the list.
   */
  public Client connect(String endpoint) {
    ClientConfig all = config();
    String address = options.withScheme(endpoint);
    ClientConfig one = all.withEndpoints(List.of(address));
    return open(PlainEndpoints.isPlain(address) ? one.withTls(TlsFiles.DEFAULT) : one);
  }

  private Client open(ClientConfig settings) {
    return acceptsAnyCluster ? GrpcClient.startForAnyCluster(settings) : Client.connect(settings);
  }

  /** Waits for a response; a failed request ends the command. */
  public <T> T await(CompletableFuture<T> answer) {
    try {
      return answer.join();
    } catch (CompletionException e) {
      throw failure(e);
    } catch (CancellationException e) {
      throw new Failure(Failure.ERROR, EtcdError.CONTEXT_CANCELED.message());
    }
  }

  /** Converts a failed request to the exception that ends the command. */
  public Failure failure(Throwable thrown) {
    return new Failure(Failure.ERROR, reason(thrown));
  }

  /** Returns why a request failed, with etcd's message if there is one. */
  public String reason(Throwable thrown) {
    debug(thrown);
    Throwable cause = Completions.unwrap(thrown);
    if (cause instanceof EtcdException e && QuorumCheck.isTimeout(e)) {
      hasTimedOut = true;
    }
    return cause instanceof EtcdException e ? reason(e) : String.valueOf(cause.getMessage());
  }

  private static String reason(EtcdException failure) {
    String message = String.valueOf(failure.getMessage());
    if (failure.error().isPresent()) {
      return failure.error().get().message() + PasswordHint.in(message);
    }
    boolean isUnreachable =
        failure.code() == StatusCode.UNAVAILABLE || failure.code() == StatusCode.DEADLINE_EXCEEDED;
    return isUnreachable ? EtcdError.CONTEXT_DEADLINE_EXCEEDED.message() + ": " + message : message;
  }

  /** With {@code --debug}, prints a failure, also one that the command does not report. */
  public void debug(Throwable thrown) {
    if (options.isDebug()) {
      console.remark(UrlLogins.hide("debug: " + Completions.unwrap(thrown)));
    }
  }

  /** Notes that a request which needs a quorum has succeeded, so a timeout has another cause. */
  public void noteQuorum() {
    hasSeenQuorum = true;
  }

  /**
   * Returns a line that names a missing quorum, if the command has reported a timeout and no
   * endpoint has a leader. Takes at most a second.
   */
  public Optional<String> quorumHint() {
    return hasTimedOut && !hasSeenQuorum ? QuorumCheck.hint(client()) : Optional.empty();
  }

  /** Prints a response in the selected format. */
  public void show(View view) {
    show(view, new Text.Style(options.isHex(), false));
  }

  /** As {@link #show(View)}, with a style for the simple format. */
  public void show(View view, Text.Style style) {
    Form form = options.form();
    if (form == Form.TABLE && !(view instanceof TableView)) {
      throw notSupported(form);
    }
    console.printTogether(() -> form.show(view, style, this::print));
  }

  /** Writes to the output and flushes it. */
  public void print(byte[] bytes) {
    console.print(bytes);
  }

  /**
   * Ends a command that would run for ever, if its output has lost its reader. Other commands do
   * not call this: they finish their work and keep their exit code.
   */
  public void endIfOutputClosed() {
    if (console.outputClosed().isDone()) {
      throw Failure.silent(Failure.OUTPUT_CLOSED);
    }
  }

  /** Writes a line to the output and flushes it. */
  public void printLine(String line) {
    print((line + "\n").getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the failure of a command that does not support the selected format. */
  public static Failure notSupported(Form form) {
    return new Failure(Failure.BAD_FEATURE, form.word() + " not supported as output format");
  }

  @Override
  public synchronized void close() {
    if (client != null) {
      client.close();
    }
  }
}
