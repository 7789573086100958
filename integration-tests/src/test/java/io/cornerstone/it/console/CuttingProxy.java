package io.cornerstone.it.console;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;

/** Passes everything on to a console, but replaces the next answer to a POST and disconnects. */
final class CuttingProxy implements AutoCloseable {
  private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private final AtomicBoolean isArmed = new AtomicBoolean();
  private volatile String replacement = "";

  private interface Io {
    void run() throws IOException;
  }

  CuttingProxy(URI console) throws IOException {
    run(() -> {
      while (!listener.isClosed()) {
        connect(listener.accept(), new Socket(console.getHost(), console.getPort()));
      }
    });
  }

  URI url() {
    return URI.create("http://127.0.0.1:" + listener.getLocalPort() + "/");
  }

  /** The console gets the next POST, and the browser gets this text instead of the answer. */
  void cutNextAnswer(String text) {
    replacement = text;
    isArmed.set(true);
  }

  private void connect(Socket browser, Socket console) {
    sockets.addAll(List.of(browser, console));
    AtomicBoolean isCut = new AtomicBoolean();
    run(() -> {
      try (console) {
        for (byte[] part = read(browser); part.length > 0; part = read(browser)) {
          if (new String(part, ISO_8859_1).startsWith("POST ") && isArmed.getAndSet(false)) {
            isCut.set(true);
          }
          console.getOutputStream().write(part);
        }
      }
    });
    run(() -> {
      try (browser) {
        for (byte[] part = read(console); part.length > 0; part = read(console)) {
          if (isCut.get()) {
            browser.getOutputStream().write(replacement.getBytes(ISO_8859_1));
            return;
          }
          browser.getOutputStream().write(part);
        }
      }
    });
  }

  /** Returns no bytes at the end of the stream. */
  private static byte[] read(Socket socket) throws IOException {
    byte[] buffer = new byte[1 << 16];
    return Arrays.copyOf(buffer, Math.max(0, socket.getInputStream().read(buffer)));
  }

  private void run(Io work) {
    threads.execute(() -> {
      try {
        work.run();
      } catch (IOException expected) {
        // One side has closed its connection.
      }
    });
  }

  @Override
  public void close() throws IOException {
    listener.close();
    for (Socket socket : sockets) {
      socket.close();
    }
    threads.shutdownNow();
  }
}
