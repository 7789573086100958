package io.cornerstone.manual;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedConfig;
import io.cornerstone.recipes.config.LiveConfig;

/** The code of {@code docs/recipes/configuration.md}. */
@SuppressWarnings("UnusedVariable")
abstract class ConfigurationPage extends Surroundings {
  void withCoordinator() throws Exception {
    CoordinatedConfig<Long> threads = coordinator.config("config/threads", Codec.DECIMAL, 4L);
    threads.follow(count -> resize(count)); // The current value, and then each change.
  }

  void text() throws Exception {
    CoordinatedConfig<String> mode = coordinator.config("config/mode", Codec.TEXT, "normal");
  }

  void example() throws Exception {
    LiveConfig<Long> threads =
        LiveConfig.openWithDefault(client, "config/threads", Codec.DECIMAL, 4L);
    threads.ready().join();
    threads.listen(count -> resize(count));
  }
}
