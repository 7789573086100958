package io.cornerstone.cli.ctl.run;

import io.cornerstone.client.Client;
import io.cornerstone.client.Diagnosis;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.internal.net.PlainEndpoints;
import java.util.List;
import java.util.function.Predicate;

/** Applies the rule of the client's member sync to the URLs that a command calls. */
public final class Encryption {
  private Encryption() {}

  /**
   * Returns a test of whether an advertised URL may get the login of a client. Asks the client for
   * its endpoints, because only the records of an {@code srv} endpoint say whether it is encrypted.
   */
  public static Predicate<String> mayGetLoginOf(Client client) {
    List<String> endpoints =
        client.diagnose().join().endpoints().stream().map(Diagnosis.Endpoint::address).toList();
    boolean hasTls = !client.config().tls().equals(TlsFiles.DEFAULT);
    return url -> PlainEndpoints.mayCall(url, endpoints, hasTls);
  }
}
