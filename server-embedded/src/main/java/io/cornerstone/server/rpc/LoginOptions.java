package io.cornerstone.server.rpc;

import java.util.List;
import java.util.concurrent.Executor;

/**
 * Settings for the identification of callers.
 *
 * @param passwordThreads run the hashing of passwords, which takes long
 * @param bcryptCost cost of new password hashes; each step doubles the time
 * @param usesCertificates whether a call without a token acts as the user that the client's
 *     certificate names
 */
public record LoginOptions(
    List<Executor> passwordThreads, int bcryptCost, boolean usesCertificates) {
  /**
   * The number of threads for passwords. Anyone may try to log in, so half of the cores stay free
   * for other work. There are at least two, so that one slow login does not delay all others.
   */
  public static int threadsFor(int cores) {
    return Math.max(2, cores / 2);
  }
}
