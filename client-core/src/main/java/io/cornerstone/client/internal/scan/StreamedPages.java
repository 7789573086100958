package io.cornerstone.client.internal.scan;

import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Header;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.internal.callback.ClientFuture;
import io.cornerstone.client.internal.transport.Transport;
import io.cornerstone.client.internal.wire.KvWire;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.internal.environment.Completions;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.RangeStreamResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Reads pages from a RangeStream (etcd 3.7 and later), and with gets from older servers.
 *
 * <p>The first page is always a get. It determines the revision, which a stream reports only at its
 * end, and is sufficient for small ranges. The remaining range is streamed at that revision; each
 * part of the stream is a page. If the stream fails for any reason, the current page is read with a
 * get instead, with its usual retries and failures. So a scan does not fail because a stream was
 * lost.
 */
public final class StreamedPages implements Pages {
  private final Transport transport;
  private final Duration silenceMax;
  private final Pages gets;

  /**
   * Whether a server has answered that it does not support the method. Shared by all scans of a
   * client.
   */
  private final AtomicBoolean isUnsupported;

  private volatile @Nullable Parts parts;
  private volatile boolean cancelled;

  /** A requested page that has not arrived yet. */
  private record Wanted(KeyRange rest, GetOptions options, ClientFuture<GetResult> page) {}

  public StreamedPages(
      Transport transport, Duration silenceMax, Pages gets, AtomicBoolean isUnsupported) {
    this.transport = transport;
    this.silenceMax = silenceMax;
    this.gets = gets;
    this.isUnsupported = isUnsupported;
  }

  @Override
  public CompletableFuture<GetResult> page(KeyRange rest, GetOptions options) {
    Parts open = parts;
    if (open == null && (options.revision() == 0 || isUnsupported.get())) {
      return gets.page(rest, options);
    }
    Wanted wanted = new Wanted(rest, options, new ClientFuture<>(transport.callbacks()));
    if (open == null) {
      open(wanted);
    } else {
      open.want(wanted);
    }
    return wanted.page;
  }

  @Override
  public void cancel() {
    cancelled = true;
    Parts open = parts;
    if (open != null) {
      open.cancel();
    }
  }

  private void open(Wanted first) {
    Parts fresh = new Parts(first);
    parts = fresh;
    ClientFuture<Boolean> stream =
        transport.receive(
            null,
            KVGrpc.getRangeStreamMethod(),
            // The server chooses the size of the parts.
            KvWire.range(first.rest, first.options.withLimit(0)),
            silenceMax,
            fresh);
    fresh.stream.complete(stream);
    CompletableFuture<Boolean> _ =
        stream.whenComplete((done, failure) -> {
          if (failure != null) {
            failed(fresh, failure);
          }
        });
    if (cancelled) {
      fresh.cancel();
    }
  }

  private void failed(Parts lost, Throwable failure) {
    Throwable cause = Completions.unwrap(failure);
    if (cause instanceof EtcdException e && e.code() == StatusCode.UNIMPLEMENTED) {
      isUnsupported.set(true);
    }
    parts = null;
    lost.isLost = true;
    lost.replace();
  }

  private void get(Wanted wanted) {
    if (cancelled) {
      wanted.page.cancel(false);
      return;
    }
    CompletableFuture<GetResult> _ =
        gets.page(wanted.rest, wanted.options)
            .whenComplete((result, failure) -> {
              if (failure != null) {
                wanted.page.completeExceptionally(failure);
              } else {
                wanted.page.complete(result);
              }
            });
  }

  /** One stream. */
  private final class Parts implements Transport.Receiver<RangeStreamResponse, Boolean> {
    private final CompletableFuture<ClientFuture<Boolean>> stream = new ParkingFuture<>();
    private final AtomicReference<@Nullable Wanted> wanted = new AtomicReference<>();
    private volatile @Nullable Runnable requestNext;
    private volatile boolean isAtEnd;
    private volatile boolean isLost;

    Parts(Wanted first) {
      wanted.set(first);
    }

    /**
     * Completes a page with the next part. If the stream has ended or was lost, completes it
     * accordingly.
     */
    void want(Wanted page) {
      wanted.set(page);
      Runnable next = requestNext;
      if (isAtEnd) {
        end();
      } else if (isLost || next == null) {
        replace();
      } else {
        next.run();
      }
    }

    void replace() {
      Wanted page = wanted.getAndSet(null);
      if (page != null) {
        get(page);
      }
    }

    void cancel() {
      CompletableFuture<Boolean> _ = stream.thenApply(open -> open.cancel(false));
    }

    @Override
    public void onMessage(RangeStreamResponse message) {
      throw new IllegalStateException("the method with two parameters is called instead");
    }

    @Override
    public void onMessage(RangeStreamResponse message, Runnable next) {
      GetResult part = KvWire.getResult(message.getRangeResponse());
      if (part.kvs().isEmpty()) {
        next.run(); // An empty part is not the end; the stream itself ends.
        return;
      }
      requestNext = next;
      Wanted page = wanted.getAndSet(null);
      if (page != null) {
        page.page.complete(new GetResult(part.header(), part.kvs(), true, part.count()));
      }
    }

    @Override
    public Boolean onEnd() {
      isAtEnd = true;
      end();
      return true;
    }

    @Override
    public void onFailed() {}

    private void end() {
      Wanted page = wanted.getAndSet(null);
      if (page != null) {
        page.page.complete(new GetResult(Header.NONE, List.of(), false, 0));
      }
    }
  }
}
