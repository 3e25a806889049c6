package dev.tasuki.sandbox.aws.scenario;

import dev.tasuki.sandbox.aws.wire.WireCall;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Answers a client token that was used before as it was answered then. */
final class ClientTokens {
  private record TokenUse(WireCall call, Response answer) {}

  private final Map<List<String>, TokenUse> used = new HashMap<>();

  Optional<Response> earlierAnswer(WireCall call) {
    return key(call)
        .map(used::get)
        .map(first ->
            first.call().parameters().equals(call.parameters())
                ? first.answer()
                : call.error(
                    400,
                    "IdempotentParameterMismatch",
                    "The client token was used with other parameters."));
  }

  void remember(WireCall call, Response answer) {
    key(call).ifPresent(key -> used.put(key, new TokenUse(call, answer)));
  }

  private static Optional<List<String>> key(WireCall call) {
    return call.operation()
        .tokenMember()
        .map(member -> call.parameters().path(member).asText())
        .filter(token -> !token.isEmpty() && call.changing())
        .map(token -> List.of(call.account(), call.region(), call.operation().fullName(), token));
  }
}
