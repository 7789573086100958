package io.cornerstone.client;

import static io.cornerstone.client.LiveClientContract.await;
import static io.cornerstone.client.LiveClientContract.failure;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.Eventually;
import io.cornerstone.client.fake.FakeEtcd;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A client at a port that answers as a peer port does. */
@Timeout(60)
class KnownCauseIT {
  private static final String CAUSE = "not the peer port";

  private final FakeEtcd port = new FakeEtcd();
  private final Client client =
      Client.connect(
          ClientConfig.DEFAULT
              .withEndpoints(List.of(port.endpoint()))
              .withConnectTimeout(Duration.ofSeconds(1)));

  @BeforeEach
  void learnTheCause() {
    Status unknown = Status.UNIMPLEMENTED.withDescription("unknown service etcdserverpb.KV");
    port.onGet = (request, answer) -> answer.onError(unknown.asRuntimeException());
    Eventually.holds(() -> errorOfACall().contains(CAUSE));
  }

  @AfterEach
  void close() {
    client.close();
    port.close();
  }

  @Test
  void callsNameTheCauseDuringARedialAndAfterIt() {
    List<String> errors = new ArrayList<>();
    Eventually.holds(() -> {
      errors.add(errorOfACall());
      return (errors + lastFailure()).contains("neither this connection nor a new one serves");
    });
    assertThat(lastFailure()).contains(CAUSE);
    assertThat(errors)
        .anyMatch(error -> error.contains("the deadline passed before the request was sent"))
        .filteredOn(error -> !error.startsWith("no answer within")) // On a slow machine.
        .allSatisfy(error -> assertThat(error).contains(CAUSE));
  }

  @Test
  void aTimeoutKeepsTheCauseUntilTheEndpointAnswers() {
    port.onGet = (request, answer) -> {};
    Eventually.holds(() -> errorOfACall().startsWith("no answer within"));
    assertThat(lastFailure()).contains("; before that: ", CAUSE);

    port.onGet = FakeEtcd::answer;
    await(client.kv().withTimeout(Duration.ofSeconds(30)).get("k"));
    port.onGet = (request, answer) -> {};
    assertThat(errorOfACall() + lastFailure()).doesNotContain(CAUSE);
  }

  private String errorOfACall() {
    var call = client.kv().withTimeout(Duration.ofMillis(300)).get("k");
    return String.valueOf(failure(call, EtcdException.class).getMessage());
  }

  private String lastFailure() {
    return await(client.diagnose()).endpoints().get(0).lastFailure().orElse("");
  }
}
