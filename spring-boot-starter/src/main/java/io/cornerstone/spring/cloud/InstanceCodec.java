package io.cornerstone.spring.cloud;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.grpc.Endpoint;
import java.net.URI;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Stores the instances of one service as {@link Endpoint}s. That format has only an address and
 * metadata, so the metadata also carries an id other than the address, and the use of HTTPS.
 */
final class InstanceCodec implements Codec<ServiceInstance> {
  private static final String INSTANCE_ID = "instanceId";
  private static final String SECURE = "secure";

  private final String serviceId;

  InstanceCodec(String serviceId) {
    this.serviceId = serviceId;
  }

  static String address(ServiceInstance instance) {
    return bracketed(instance.getHost()) + ":" + instance.getPort();
  }

  private static String bracketed(String host) {
    return host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host;
  }

  static URI uri(ServiceInstance instance) {
    return URI.create((instance.isSecure() ? "https://" : "http://") + address(instance));
  }

  @Override
  public Bytes encode(ServiceInstance instance) {
    String address = address(instance);
    JsonObject metadata = new JsonObject();
    Map<String, String> given = instance.getMetadata();
    if (given != null) {
      given.forEach(metadata::addProperty);
    }
    String id = instance.getInstanceId();
    if (id != null && !id.equals(address)) {
      metadata.addProperty(INSTANCE_ID, id);
    }
    if (instance.isSecure()) {
      metadata.addProperty(SECURE, "true");
    }
    return Endpoint.CODEC.encode(
        metadata.size() == 0 ? Endpoint.of(address) : new Endpoint(address, metadata.toString()));
  }

  @Override
  public ServiceInstance decode(Bytes bytes) {
    Endpoint endpoint = Endpoint.CODEC.decode(bytes);
    String address = endpoint.address();
    int colon = address.lastIndexOf(':');
    Map<String, String> metadata = flatten(JsonParser.parseString(endpoint.metadata()));
    ServiceInstance instance =
        new DefaultServiceInstance(
            metadata.getOrDefault(INSTANCE_ID, address),
            serviceId,
            bracketed(address.substring(0, colon)),
            Integer.parseInt(address.substring(colon + 1)),
            Boolean.parseBoolean(metadata.get(SECURE)),
            Collections.unmodifiableMap(metadata));
    if (address.contains("/") || uri(instance).getAuthority() == null) {
      throw new IllegalArgumentException(Printable.of("the address is not host:port: " + address));
    }
    return instance;
  }

  /** Other programs store any JSON value. What is not a string or a number stays JSON text. */
  private static Map<String, String> flatten(JsonElement json) {
    Map<String, String> metadata = new LinkedHashMap<>();
    if (json.isJsonObject()) {
      json.getAsJsonObject().entrySet().stream()
          .filter(member -> !member.getValue().isJsonNull())
          .forEach(member -> metadata.put(member.getKey(), text(member.getValue())));
    } else if (!json.isJsonNull()) {
      metadata.put("metadata", text(json));
    }
    return metadata;
  }

  private static String text(JsonElement json) {
    return json.isJsonPrimitive() ? json.getAsString() : json.toString();
  }
}
