package io.cornerstone.spring.integration;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.spring.AdapterCluster;
import io.cornerstone.spring.internal.ClusterMetadataStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.integration.context.IntegrationContextUtils;
import org.springframework.integration.metadata.ConcurrentMetadataStore;
import org.springframework.integration.metadata.MetadataStore;
import org.springframework.integration.metadata.SimpleMetadataStore;

class MetadataStoreIT {
  @RegisterExtension final AdapterCluster cluster = new AdapterCluster();

  private final ConcurrentMetadataStore store =
      new ClusterMetadataStore(cluster.client(), "metadata/");

  @Test
  @SuppressWarnings("NullAway") // It passes null on purpose.
  void answersAsTheStoreInMemoryDoes() {
    assertThat(answers(store)).isEqualTo(answers(new SimpleMetadataStore()));
    assertThatThrownBy(() -> store.put("a", null)).isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> store.get(null)).isInstanceOf(IllegalArgumentException.class);
  }

  private static List<Object> answers(ConcurrentMetadataStore store) {
    List<Object> answers = new ArrayList<>();
    for (String key : List.of("", "a", "a/b", "東京")) {
      answers.add(store.get(key));
      answers.add(store.remove(key));
      answers.add(store.replace(key, "", "x"));
      answers.add(store.putIfAbsent(key, ""));
      answers.add(store.putIfAbsent(key, "x"));
      answers.add(store.replace(key, "x", "y"));
      answers.add(store.replace(key, "", "é"));
      answers.add(store.remove(key));
      store.put(key, "z");
      answers.add(store.get(key));
    }
    return answers;
  }

  @Test
  void oneOfManyWinsEachRace() {
    assertThat(IntStream.range(0, 8).parallel().filter(i -> store.putIfAbsent("a", "0") == null))
        .hasSize(1);
    assertThat(IntStream.range(1, 9).parallel().filter(i -> store.replace("a", "0", "" + i)))
        .hasSize(1);
  }

  @Test
  void failsInAnOutageInsteadOfReportingNoValue() {
    cluster.beginOutage();
    Client client =
        cluster.closing(Client.connect(cluster.config().withCallTimeout(Duration.ofMillis(50))));

    assertThatThrownBy(() -> new ClusterMetadataStore(client, "metadata/").putIfAbsent("a", "b"))
        .isInstanceOf(EtcdException.class);
  }

  @Test
  void isTheDefaultStoreAndOutlivesTheApplication() {
    ApplicationContextRunner runner =
        cluster
            .runner(CornerstoneIntegrationAutoConfiguration.class)
            .withPropertyValues("cornerstone.integration.leader.enabled=false");

    runner.run(
        context -> requireNonNull(IntegrationContextUtils.getMetadataStore(context)).put("a", "b"));

    assertThat(store.get("a")).isEqualTo("b");
    runner
        .withBean(SimpleMetadataStore.class)
        .run(context -> assertThat(context).hasSingleBean(MetadataStore.class));
  }
}
