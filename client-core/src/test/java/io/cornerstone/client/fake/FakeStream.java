package io.cornerstone.client.fake;

import io.cornerstone.client.Diagnosis;
import io.cornerstone.client.internal.env.Loop;
import io.cornerstone.client.internal.transport.MessageStream;
import io.cornerstone.client.internal.transport.StreamKeeper;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A stream to a server that the test simulates. Like a real stream, it is used on the client loop.
 */
public final class FakeStream<Q, P> implements MessageStream<Q> {
  /** The reasons of all restarts. */
  public final List<String> restarts = new ArrayList<>();

  private final Loop loop;
  private final Consumer<Q> server;
  private StreamKeeper.@Nullable Handler<P> user;
  private boolean isOpen;
  private boolean isClosed;

  public FakeStream(Loop loop, Consumer<Q> server) {
    this.loop = loop;
    this.server = server;
  }

  /** Sets the handler and returns this stream. */
  public MessageStream<Q> servedTo(StreamKeeper.Handler<P> handler) {
    user = handler;
    return this;
  }

  private StreamKeeper.Handler<P> handler() {
    return Objects.requireNonNull(user);
  }

  public boolean isOpen() {
    return isOpen;
  }

  /** Delivers a message of the server. */
  public void receive(P message) {
    if (isOpen) {
      handler().onMessage(message);
    }
  }

  /** Loses the stream. Another one opens later. */
  public void lose() {
    if (isOpen) {
      isOpen = false;
      handler().onLost();
      loop.schedule(0, this::ensureOpen);
    }
  }

  @Override
  public void ensureOpen() {
    if (!isOpen && !isClosed && handler().users() > 0) {
      isOpen = true;
      handler().onOpened();
    }
  }

  @Override
  public void send(Q request) {
    if (isOpen) {
      server.accept(request);
    }
  }

  @Override
  public void restart(String reason) {
    if (isOpen) {
      restarts.add(reason);
      lose();
    }
  }

  @Override
  public void replace(String reason) {
    lose();
  }

  @Override
  public Diagnosis.Stream diagnose() {
    return new Diagnosis.Stream(Optional.empty(), handler().users(), 0, 0, 0, Optional.empty());
  }

  @Override
  public void close() {
    isClosed = true;
    isOpen = false;
  }
}
