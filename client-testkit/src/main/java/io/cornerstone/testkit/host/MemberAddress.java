package io.cornerstone.testkit.host;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Name and ports of a member. Clients and other members connect to its fronts: the ports of
 * proxies, or the member's own ports if there are no proxies.
 */
public record MemberAddress(
    String name, int clientPort, int peerPort, int clientFront, int peerFront) {
  public static MemberAddress free(String name) {
    int clientPort = Ports.free();
    int peerPort = Ports.free();
    return new MemberAddress(name, clientPort, peerPort, clientPort, peerPort);
  }

  /** Returns the address of a member without proxies that listens for clients on this port. */
  public MemberAddress withClientPort(int port) {
    return new MemberAddress(name, port, peerPort, port, peerFront);
  }

  /** Returns the URL at which the member listens for clients. */
  public String clientUrl() {
    return url(clientPort);
  }

  /** Returns the URL at which the member listens for the other members. */
  public String peerUrl() {
    return url(peerPort);
  }

  /** Returns the URL that the member advertises to clients. */
  public String clientFrontUrl() {
    return url(clientFront);
  }

  /** Returns the URL that the member advertises to the other members. */
  public String peerFrontUrl() {
    return url(peerFront);
  }

  /** Returns the ways in which a test may write the endpoint of a member on this machine. */
  public static List<String> spellingsOf(String endpoint) {
    return Stream.of(endpoint, endpoint.replace("127.0.0.1", "localhost"))
        .flatMap(url -> Stream.of(url, url + "/", url.substring(url.indexOf("//") + 2)))
        .toList();
  }

  private static String url(int port) {
    return "http://127.0.0.1:" + port;
  }

  /** Returns the member's entry in {@code --initial-cluster}. */
  public String founding() {
    return name + "=" + peerFrontUrl();
  }

  /** Returns the flags that start a process as this member. */
  public List<String> flags(Path dataDir, String initialCluster) {
    List<String> flags = new ArrayList<>();
    flags.add("--name=" + name);
    flags.add("--data-dir=" + dataDir);
    flags.add("--listen-client-urls=" + clientUrl());
    flags.add("--advertise-client-urls=" + clientFrontUrl());
    flags.add("--listen-peer-urls=" + peerUrl());
    flags.add("--initial-advertise-peer-urls=" + peerFrontUrl());
    flags.add("--initial-cluster=" + initialCluster);
    return flags;
  }

  /** Returns an {@code http} URL as {@code https}. */
  public static String encrypted(String url) {
    return url.replace("http://", "https://");
  }
}
