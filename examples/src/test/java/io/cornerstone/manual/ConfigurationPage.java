package io.cornerstone.manual;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.config.LiveConfig;

/** The code of {@code docs/recipes/configuration.md}. */
@SuppressWarnings("UnusedVariable")
abstract class ConfigurationPage extends Surroundings {
  void example() throws Exception {
    LiveConfig<Long> threads =
        LiveConfig.openWithDefault(client, "config/threads", Codec.DECIMAL, 4L).ready().join();
    threads.listen(count -> resize(count));
  }
}
