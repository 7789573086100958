package io.cornerstone.cli.settings;

import io.cornerstone.cli.flags.ConfigSections;
import io.cornerstone.cli.flags.Flag;
import io.cornerstone.cli.flags.FlagGroup;
import io.cornerstone.cli.flags.FlagTable;
import io.cornerstone.cli.flags.FlagType;
import java.util.Set;

/** Flags for TLS. */
public final class TlsFlags {
  private static final FlagTable TABLE = new FlagTable();
  private static final FlagGroup IN_SECURITY = new FlagGroup(TABLE, Flag.Group.SECURITY);

  /** The flags that exist both for clients and for other members. */
  public record Side(
      Flag<String> certificate,
      Flag<String> key,
      Flag<String> clientCertificate,
      Flag<String> clientKey,
      Flag<Boolean> requiresCertificate,
      Flag<String> trustedCa,
      Flag<String> revocationList,
      Flag<Set<String>> allowedHosts,
      Flag<Set<String>> allowedNames,
      Flag<Boolean> isSelfSigned) {}

  public static final Side CLIENTS =
      new Side(
          file("cert-file", "Path of the server certificate for clients."),
          file("key-file", "Path of the key of cert-file."),
          file(
              "client-cert-file",
              "Path of the certificate with which etcd calls itself; only checked at the start."),
          file("client-key-file", "Path of the key of client-cert-file."),
          flag(
              "client-cert-auth",
              "Require client certificates; their common name is the name of the user. Needs"
                  + " trusted-ca-file or an allow list."),
          file(
              "trusted-ca-file",
              "Path of the CA certificates that verify client certificates, which are then"
                  + " required."),
          file("client-crl-file", "Path of the revocation list for client certificates."),
          words(
              "client-cert-allowed-hostname",
              "Host names, for one of which a client certificate must be valid."),
          ConfigSections.CLIENT_ALLOWED_CN,
          flag("auto-tls", "Generate a server certificate for clients, unless cert-file is set."));

  static final Side PEERS =
      new Side(
          file("peer-cert-file", "Path of the certificate for other members."),
          file("peer-key-file", "Path of the key of peer-cert-file."),
          file(
              "peer-client-cert-file",
              "Path of the certificate for connections to other members; default: that of"
                  + " peer-cert-file."),
          file("peer-client-key-file", "Path of the key of peer-client-cert-file."),
          flag(
              "peer-client-cert-auth",
              "Require certificates from other members. Needs peer-trusted-ca-file or an allow list."),
          file(
              "peer-trusted-ca-file",
              "Path of the CA certificates that verify other members, whose certificates are then"
                  + " required."),
          file("peer-crl-file", "Path of the revocation list for certificates of members."),
          words(
              "peer-cert-allowed-hostname",
              "Host names, for one of which the certificate of another member must be valid."),
          words(
              "peer-cert-allowed-cn",
              "Common names, one of which the certificate of another member must have."),
          flag(
              "peer-auto-tls",
              "Generate a certificate for other members, unless peer-cert-file is set."));

  static final Flag<Boolean> PEER_SKIP_CLIENT_SAN_VERIFICATION =
      flag(
          "peer-skip-client-san-verification",
          "Do not compare the certificate of another member with the address from which it"
              + " connects.");

  public static final Flag<Long> SELF_SIGNED_CERT_VALIDITY =
      IN_SECURITY.works(
          "self-signed-cert-validity",
          FlagType.number(0, Long.MAX_VALUE, "years"),
          "1",
          "Validity of generated certificates, in years.");

  public static final Flag<Set<String>> CIPHER_SUITES =
      words(
          "cipher-suites",
          "Cipher suites for TLS 1.2; by default, only ECDHE suites are accepted.");

  public static final Flag<String> TLS_MIN_VERSION =
      IN_SECURITY.works(
          "tls-min-version", FlagType.TEXT, "TLS1.2", "Minimum TLS version: TLS1.2 or TLS1.3.");

  public static final Flag<String> TLS_MAX_VERSION =
      IN_SECURITY.works(
          "tls-max-version",
          FlagType.TEXT,
          "",
          "Maximum TLS version: TLS1.2 or TLS1.3; default: the latest supported.");

  private TlsFlags() {}

  static FlagTable table() {
    return TABLE;
  }

  private static Flag<String> file(String name, String help) {
    return IN_SECURITY.works(name, FlagType.TEXT, "", help);
  }

  private static Flag<Boolean> flag(String name, String help) {
    return IN_SECURITY.works(name, FlagType.SWITCH, "false", help);
  }

  private static Flag<Set<String>> words(String name, String help) {
    return IN_SECURITY.works(name, FlagType.LIST, "", help);
  }
}
