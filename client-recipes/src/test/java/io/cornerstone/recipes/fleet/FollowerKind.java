package io.cornerstone.recipes.fleet;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.discovery.Service;
import java.util.List;
import java.util.function.Consumer;

/** The ways to listen to the members of a group or to the instances of a service. */
enum FollowerKind {
  GROUP,
  COORDINATED_GROUP,
  SERVICE,
  COORDINATED_SERVICE;

  /** A key of the form that a session gives a member or an instance. */
  static String key(String name, LeaseId lease, int number) {
    return name + "/" + lease.hex() + "-" + number;
  }

  /** The listener ends with the client of the coordinator. */
  void listen(Coordinator own, String name, Codec<?> codec, Consumer<List<?>> listener)
      throws InterruptedException {
    AutoCloseable _ =
        switch (this) {
          case GROUP -> own.group(name).async().follow(listener::accept);
          case COORDINATED_GROUP -> own.group(name).onChange(listener::accept);
          case SERVICE -> new Service<>(own.client(), name, codec).discover().listen(listener);
          case COORDINATED_SERVICE -> own.service(name, codec).follow(listener);
        };
  }
}
