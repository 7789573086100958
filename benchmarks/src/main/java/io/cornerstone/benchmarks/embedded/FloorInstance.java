package io.cornerstone.benchmarks.embedded;

import io.cornerstone.benchmarks.Stopwatch;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;

/**
 * The floor: what the machine allows for a fair lock and a counter whose steps are replicated and
 * synced. A hold is two entries of a {@link FloorLog}, and an increment is one.
 */
public final class FloorInstance implements Instance {
  private static final Duration CONNECT_PAUSE = Duration.ofMillis(20);
  private static final int CONNECT_SECONDS_MAX = 60;

  private enum Step {
    REQUEST,
    RELEASE,
    INCREMENT
  }

  private static final Step[] STEPS = Step.values();

  private final int self;
  private final FloorLog log;
  private final Semaphore answers = new Semaphore(0);
  private final Queue<Integer> contenders = new ArrayDeque<>(); // The first holds the lock.

  private FloorInstance(int self, Map<Integer, Socket> peers, FileChannel file) {
    this.self = self;
    this.log = new FloorLog(self, peers, file, this::apply);
  }

  /** Takes the own address, all addresses, and the path of a file. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    List<String> addresses = List.of(arguments[1].split(",", -1));
    int self = addresses.indexOf(arguments[0]);
    URI leader = URI.create("tcp://" + addresses.get(FloorLog.LEADER));
    Map<Integer, Socket> peers =
        self == FloorLog.LEADER ? accept(leader) : Map.of(FloorLog.LEADER, connect(self, leader));
    for (Socket peer : peers.values()) {
      peer.setTcpNoDelay(true);
    }
    try (FileChannel file =
        FileChannel.open(
            Path.of(arguments[2]), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      FloorInstance instance = new FloorInstance(self, peers, file);
      instance.log.start();
      instance.serve();
    }
  }

  private static Map<Integer, Socket> accept(URI own) throws IOException {
    Map<Integer, Socket> followers = new TreeMap<>();
    try (ServerSocket server =
        new ServerSocket(own.getPort(), 0, InetAddress.getByName(own.getHost()))) {
      while (followers.size() < FloorLog.PROCESSES - 1) {
        Socket follower = server.accept();
        followers.put(follower.getInputStream().read(), follower);
      }
    }
    return followers;
  }

  private static Socket connect(int self, URI leader) throws IOException {
    for (Stopwatch watch = Stopwatch.start(); ; LockSupport.parkNanos(CONNECT_PAUSE.toNanos())) {
      try {
        Socket socket = new Socket(leader.getHost(), leader.getPort());
        socket.getOutputStream().write(self);
        return socket;
      } catch (ConnectException e) {
        if (watch.seconds() > CONNECT_SECONDS_MAX) {
          throw e;
        }
      }
    }
  }

  @Override
  public void lock() {
    await(Step.REQUEST);
  }

  @Override
  public void unlock() {
    await(Step.RELEASE);
  }

  @Override
  public void increment() {
    await(Step.INCREMENT);
  }

  @Override
  public boolean isLeader() {
    return self == FloorLog.LEADER;
  }

  private void await(Step step) {
    log.propose(self * STEPS.length + step.ordinal());
    answers.acquireUninterruptibly();
  }

  private void apply(int entry) {
    int process = entry / STEPS.length;
    boolean isAnswer =
        switch (STEPS[entry % STEPS.length]) {
          case REQUEST -> {
            contenders.add(process);
            yield process == self && contenders.size() == 1;
          }
          case RELEASE -> {
            contenders.remove();
            yield process == self || Objects.equals(contenders.peek(), self);
          }
          case INCREMENT -> process == self;
        };
    if (isAnswer) {
      answers.release();
    }
  }
}
