package io.cornerstone.cli.settings;

import io.cornerstone.cli.flags.Flag;
import io.cornerstone.cli.flags.FlagGroup;
import io.cornerstone.cli.flags.FlagTable;
import io.cornerstone.cli.flags.FlagType;
import java.util.Set;

/** Flags for access over HTTP and for the tokens of users. */
public final class SecurityFlags {
  private static final FlagTable TABLE = new FlagTable();
  private static final FlagGroup IN_SECURITY = new FlagGroup(TABLE, Flag.Group.SECURITY);

  static final Flag<Set<String>> CORS =
      IN_SECURITY.works(
          "cors",
          FlagType.WORDS,
          "",
          "Origins whose web pages may call the client ports, separated by commas; * allows all.");

  public static final Flag<Set<String>> HOST_WHITELIST =
      IN_SECURITY.works(
          "host-whitelist",
          FlagType.WORDS,
          "*",
          "Allowed host names in the Host header of HTTP requests, separated by commas; *"
              + " allows all.");

  private static final FlagGroup IN_AUTH = new FlagGroup(TABLE, Flag.Group.AUTH);

  static final Flag<String> AUTH_TOKEN =
      IN_AUTH.works(
          "auth-token",
          FlagType.TEXT,
          "simple",
          "Tokens of logged-in users: simple, or jwt,sign-method=RS256,priv-key=FILE.");

  static final Flag<Long> AUTH_TOKEN_TTL =
      IN_AUTH.works(
          "auth-token-ttl",
          FlagType.number(0, Long.MAX_VALUE, "seconds"),
          "300",
          "Time without use after which a simple token expires, in seconds; 0 means the default.");

  static final Flag<Long> BCRYPT_COST =
      IN_AUTH.works(
          "bcrypt-cost",
          FlagType.number(4, 31, "rounds (as a power of two)"),
          "10",
          "Cost factor of bcrypt password hashes.");

  private SecurityFlags() {}

  static FlagTable table() {
    return TABLE;
  }
}
