package io.cornerstone.cli.discovery;

import io.cornerstone.internal.net.SrvRecord;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A DNS server on a loopback port that only answers SRV queries. */
public final class FakeDns implements AutoCloseable {
  private static final int SRV = 33;
  private static final int INTERNET = 1;
  private static final int NO_SUCH_NAME = 0x8583;
  private static final int SERVER_FAILURE = 0x8582;
  private static final int ANSWER = 0x8580;

  private final DatagramSocket socket;
  private final Map<String, List<SrvRecord>> records;
  private final ExecutorService thread = Executors.newSingleThreadExecutor();
  private volatile String failing = "";

  public FakeDns(Map<String, List<SrvRecord>> records) throws SocketException {
    this.records = records;
    this.socket = new DatagramSocket(0, InetAddress.getLoopbackAddress());
    thread.execute(this::serve);
  }

  public String url() {
    return "dns://127.0.0.1:" + socket.getLocalPort();
  }

  /** Answers the queries for this name with SERVFAIL. */
  void fail(String name) {
    failing = name;
  }

  private void serve() {
    try {
      while (true) {
        DatagramPacket packet = new DatagramPacket(new byte[512], 512);
        socket.receive(packet);
        byte[] answer = answer(ByteBuffer.wrap(packet.getData(), 0, packet.getLength()));
        socket.send(new DatagramPacket(answer, answer.length, packet.getSocketAddress()));
      }
    } catch (IOException e) {
      // Closed.
    }
  }

  /** Returns the header, the question, and the records, whose names point to the question. */
  private byte[] answer(ByteBuffer query) throws IOException {
    int id = query.getShort(0);
    query.position(12);
    StringBuilder name = new StringBuilder();
    for (int length = query.get(); length > 0; length = query.get()) {
      byte[] label = new byte[length];
      query.get(label);
      name.append(name.isEmpty() ? "" : ".").append(new String(label, StandardCharsets.US_ASCII));
    }
    boolean fails = failing.contentEquals(name);
    List<SrvRecord> found =
        query.getShort() == SRV && !fails
            ? records.getOrDefault(name.toString().toLowerCase(Locale.ROOT), List.of())
            : List.of();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    int withoutRecords = fails ? SERVER_FAILURE : NO_SUCH_NAME;
    for (int field :
        new int[] {id, found.isEmpty() ? withoutRecords : ANSWER, 1, found.size(), 0, 0}) {
      out.writeShort(field);
    }
    out.write(query.array(), 12, query.position() - 12);
    out.writeShort(INTERNET);
    for (SrvRecord target : found) {
      out.writeShort(0xC00C);
      out.writeShort(SRV);
      out.writeShort(INTERNET);
      out.writeInt(60);
      byte[] host = name(target.target());
      out.writeShort(6 + host.length);
      out.writeShort(target.priority());
      out.writeShort(target.weight());
      out.writeShort(target.port());
      out.write(host);
    }
    return bytes.toByteArray();
  }

  private static byte[] name(String host) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (String label : host.split("\\.")) {
      bytes.write(label.length());
      bytes.write(label.getBytes(StandardCharsets.US_ASCII));
    }
    bytes.write(0);
    return bytes.toByteArray();
  }

  @Override
  public void close() {
    socket.close();
    thread.shutdownNow();
  }
}
