package io.cornerstone.server.autopilot.local;

/**
 * Describes how a request to recover from a lost majority has ended.
 *
 * @param isSuccess false if the request was refused or has failed
 * @param text one line for the operator
 * @param nextUrl the instance that should get the request next; empty for none
 */
public record RecoveryResult(boolean isSuccess, String text, String nextUrl) {
  public static RecoveryResult success(String text) {
    return new RecoveryResult(true, text, "");
  }

  public static RecoveryResult refusal(String text) {
    return new RecoveryResult(false, text, "");
  }
}
