package io.cornerstone.server.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import io.cornerstone.protocol.wire.AuthRoleAddRequest;
import io.cornerstone.protocol.wire.LeaseGrantRequest;
import io.cornerstone.protocol.wire.TxnRequest;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonRequestTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{\"compare\":[{\"key\":\"hello\"}]} | compare.key must be a string in base64",
        "{\"success\":[{\"requestPut\":{\"lease\":1.5}}]} | success.requestPut.lease must be a whole number in the range of its type",
        "{\"success\":[{\"request_put\":{\"prev_kv\":\"yes\"}}]} | success.request_put.prev_kv must be true or false",
        "{\"compare\":[{\"version\":\"1e99999999\"}]} | version is a number with an exponent of more than 3 digits",
        "{\"compare\":[{\"result\":1E-99999999}]} | result is a number with an exponent of more than 3 digits",
        "{\"success\":{}} | success must be a list",
        "{\"success\":[1]} | success must be an object",
        "{'compare':[]} | syntax error at line 1 column 3",
        "{\"compare\":[],} | syntax error at line 1 column 16",
        "[{}] | the request must be an object"
      })
  void anErrorNamesTheFieldOrThePosition(String json, String message) {
    assertThatThrownBy(() -> JsonRequest.parse(json.getBytes(UTF_8), TxnRequest.newBuilder()))
        .hasMessage(message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1200", "\"1200\"", "1.2e3", "\"1.200000E+003\"", "12000e-1"})
  void readsEachSpellingOfANumber(String number) throws IOException {
    LeaseGrantRequest.Builder request = LeaseGrantRequest.newBuilder();
    JsonRequest.parse(("{\"TTL\":" + number + "}").getBytes(UTF_8), request);
    assertThat(request.getTTL()).isEqualTo(1200);
  }

  @Test
  void noCharacterOfANameIsReplaced() throws IOException {
    AuthRoleAddRequest.Builder request = AuthRoleAddRequest.newBuilder();
    JsonRequest.parse("\uFEFF{\"name\":\"jürgen\"}".getBytes(UTF_8), request);
    assertThat(request.getName()).isEqualTo("jürgen");
    assertThatThrownBy(
            () -> JsonRequest.parse("{\"name\":\"jürgen\"}".getBytes(ISO_8859_1), request))
        .hasMessage("the request is not UTF-8");
    assertThatThrownBy(() -> JsonRequest.parse("{\"name\":\"\\ud800\"}".getBytes(UTF_8), request))
        .hasMessageStartingWith("syntax error at line 1 column");
  }

  /** The older Gson that a framework may choose passes such a string on. */
  @Test
  void theCheckOfTheShapeRefusesHalfOfASurrogatePair() {
    JsonObject request = new JsonObject();
    request.addProperty("name", String.valueOf(Character.MIN_HIGH_SURROGATE));

    assertThatThrownBy(() -> JsonShape.check(request, AuthRoleAddRequest.getDescriptor()))
        .hasMessage("name is not valid Unicode");
  }
}
