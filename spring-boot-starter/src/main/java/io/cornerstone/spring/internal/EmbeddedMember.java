package io.cornerstone.spring.internal;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.spring.CornerstoneConnectionDetails;

/** A member inside the application. */
public sealed interface EmbeddedMember extends CornerstoneConnectionDetails
    permits SingleMember, JoiningMember {
  /** A client that calls the member without a socket. */
  Client newClient(ClientConfig config);

  /** Whether a rolling deployment may go on to the next instance. */
  boolean isReady();

  void stop();
}
