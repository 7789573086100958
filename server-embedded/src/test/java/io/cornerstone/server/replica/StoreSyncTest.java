package io.cornerstone.server.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.env.DirectExecutor;
import io.cornerstone.server.env.FailStop;
import io.cornerstone.server.mvcc.Engine;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoreSyncTest {
  @Test
  void anErrorDuringASyncStopsTheMember() {
    Error error = new InternalError("a fault in a mapped file");
    InvocationHandler failing =
        (proxy, method, arguments) -> {
          throw error;
        };
    Class<?>[] types = {Engine.class};
    Engine engine = (Engine) Proxy.newProxyInstance(getClass().getClassLoader(), types, failing);
    List<Object> seen = new ArrayList<>();

    new StoreSync(new DirectExecutor(), new FailStop(seen::add))
        .begin(engine, () -> seen.add("durable"));

    assertThat(seen).containsExactly(error);
  }
}
