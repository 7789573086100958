package io.cornerstone.recipes.grpc;

import static java.util.Objects.requireNonNull;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.internal.text.Printable;
import java.net.InetSocketAddress;
import java.util.regex.Pattern;

/**
 * An instance of a service, in the format of etcd's Go package {@code naming/endpoints}: Go and
 * Java programs find each other's instances.
 *
 * @param address host and port
 * @param metadata any JSON value; the text {@code null} if there is none
 */
public record Endpoint(String address, String metadata) {
  /** Converts endpoints to and from the JSON format of the Go package. */
  public static final Codec<Endpoint> CODEC = Codec.of(Endpoint::encode, Endpoint::decode);

  private static final int OPERATION_ADD = 0;

  private static final int PORT_MAX = 65_535;

  private static final Pattern ADDRESS = Pattern.compile(".+:\\d{1,5}");

  /** Checks the arguments for null. */
  public Endpoint {
    requireNonNull(address, "address");
    requireNonNull(metadata, "metadata");
    if (!ADDRESS.matcher(address).matches() || port(address) > PORT_MAX) {
      throw new IllegalArgumentException(
          Printable.of("address must be host:port: " + Endpoints.withoutLogin(address)));
    }
  }

  /** An endpoint without metadata. */
  public static Endpoint of(String address) {
    return new Endpoint(address, JsonNull.INSTANCE.toString());
  }

  /** Both components, without a login that the address may have. */
  @Override
  public String toString() {
    return "Endpoint[address=" + Endpoints.withoutLogin(address) + ", metadata=" + metadata + "]";
  }

  /** Resolves the host. */
  InetSocketAddress resolve() {
    return new InetSocketAddress(address.substring(0, address.lastIndexOf(':')), port(address));
  }

  private static int port(String address) {
    return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
  }

  private static Bytes encode(Endpoint endpoint) {
    JsonObject json = new JsonObject();
    json.addProperty("Op", OPERATION_ADD);
    json.addProperty("Addr", endpoint.address);
    json.add("Metadata", JsonParser.parseString(endpoint.metadata));
    return Bytes.of(json.toString());
  }

  private static Endpoint decode(Bytes value) {
    JsonObject json = JsonParser.parseString(value.utf8()).getAsJsonObject();
    JsonElement operation = json.get("Op");
    if (operation != null && operation.getAsInt() != OPERATION_ADD) {
      throw new IllegalArgumentException(Printable.of("not an endpoint that was added: " + json));
    }
    JsonElement metadata = json.get("Metadata");
    return new Endpoint(
        json.get("Addr").getAsString(),
        (metadata == null ? JsonNull.INSTANCE : metadata).toString());
  }
}
