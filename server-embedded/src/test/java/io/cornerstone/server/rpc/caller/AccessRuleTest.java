package io.cornerstone.server.rpc.caller;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.env.SystemClock;
import io.cornerstone.server.metrics.ServerMetrics;
import io.cornerstone.server.rpc.FakeMember;
import io.cornerstone.server.rpc.LoginOptions;
import io.cornerstone.server.rpc.LongCalls;
import io.cornerstone.server.rpc.RpcServices;
import io.grpc.ServerMethodDefinition;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class AccessRuleTest {
  /** GHSA-q8m4-xhhv-38mg, CVE-2026-33413: methods without a rule were open. */
  @Test
  void everyMethodHasARule() {
    try (FakeMember member = new FakeMember()) {
      List<String> methods =
          RpcServices.all(
                  member,
                  Duration.ofSeconds(1),
                  new ServerMetrics(new SystemClock(), false).calls(),
                  new LongCalls(),
                  new LoginOptions(List.of(member.passwords), 4, false))
              .stream()
              .flatMap(service -> service.getMethods().stream())
              .map(ServerMethodDefinition::getMethodDescriptor)
              .map(method -> method.getFullMethodName())
              .toList();
      assertThat(methods).hasSizeGreaterThan(40);
      assertThat(AccessRule.all().keySet()).containsExactlyInAnyOrderElementsOf(methods);
    }
  }
}
