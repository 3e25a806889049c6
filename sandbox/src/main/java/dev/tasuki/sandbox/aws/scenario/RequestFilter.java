package dev.tasuki.sandbox.aws.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.sandbox.aws.wire.MemberTrees;
import dev.tasuki.sandbox.aws.wire.WireCall;
import java.util.Optional;
import java.util.regex.Pattern;

/** Which requests an entry applies to. */
record RequestFilter(
    Pattern operation,
    JsonNode when,
    Optional<String> account,
    Optional<String> region,
    long skip,
    long times) {
  boolean matches(WireCall call) {
    return operation.matcher(call.operation().fullName()).matches()
        && account.map(call.account()::equals).orElse(true)
        && region.map(call.region()::equals).orElse(true)
        && MemberTrees.contains(call.parameters(), when);
  }

  /** Whether the entry applies to a request that matches after so many others. */
  boolean appliesAfter(long earlier) {
    return earlier >= skip && earlier - skip < times;
  }
}
