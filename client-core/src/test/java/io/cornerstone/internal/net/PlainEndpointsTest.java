package io.cornerstone.internal.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlainEndpointsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          http://127.0.0.1:1                    | false
          http://127.8.9.10:1/path              | false
          http://[127.0.0.1]:1                  | false
          http://[::1]:1                        | false
          HTTP://u:p@LOCALHOST:1                | false
          dns:///localhost                      | false
          unix:///run/a,http://localhost:1      | false
          https://a.test:1,http://localhost:1   | false
          a.test:1,unix:///run/a                | false
          a.test:1,http://a.test:1              | true
          srv://a.test,http://a.test:1          | true
          https://a.test:1,http://b.test:1      | true
          https://a.test:1,dns:///b.test        | true
          unix:///run/a,http://a.test:1         | true
          http://localhost:1,http://192.0.2.1:1 | true
          http://0.0.0.0:1                      | true
          http://localhost.a.test:1             | true
          http://127.0.0.1.a.test:1             | true
          http://localhost:1@a.test:1           | true
          http://a.test:1/@localhost:1          | true
          dns:///localhost:1@a.test             | true
          dns://127.0.0.1:53/localhost:1        | true
          """)
  void refusesUnusedTlsUnlessAllEndpointsAreLocal(String endpoints, boolean isRefused) {
    IllegalArgumentException refusal =
        catchIllegalArgumentException(
            () -> PlainEndpoints.requireTlsUsed(Endpoints.split(endpoints), "a", List.of("b")));

    assertThat(refusal != null).isEqualTo(isRefused);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          https://b:1        | https://a:1                     | true  | true
          unix:///run/b      | https://a:1                     | true  | true
          http://b:1         | https://a:1                     | false | false
          http://localhost:1 | dns+https:///a:1,unix:///run/a  | true  | false
          http://b:1         | https://a:1,http://a:1          | true  | false
          http://b:1         | https://a:1,http://a:1          | false | true
          http://b:1         | http://localhost:1              | false | true
          http://b:1         | http://localhost:1              | true  | false
          http://b:1         | http://localhost:1,https://a:1  | true  | false
          http://localhost:2 | http://localhost:1              | true  | true
          """)
  void anAdvertisedUrlIsNoLessPrivateThanTheEndpoints(
      String advertised, String endpoints, boolean hasTls, boolean mayCall) {
    assertThat(PlainEndpoints.mayCall(advertised, Endpoints.split(endpoints), hasTls))
        .isEqualTo(mayCall);
  }
}
