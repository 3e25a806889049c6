package dev.tasuki.activities.aws.generic;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.call.AwsError;
import dev.tasuki.activities.aws.call.JoinedPages;
import dev.tasuki.catalogue.aws.operation.AwsOperation;
import dev.tasuki.catalogue.aws.operation.AwsOperation.Acceptor;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.burt.jmespath.RuntimeConfiguration;
import io.burt.jmespath.jackson.JacksonRuntime;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * One poll of one of AWS's waiters. While it is pending the read fails as transient: Temporal then
 * repeats it until the step's time is up, without a thread or a growing history.
 */
final class WaiterPoll {
  private static final JacksonRuntime PATHS =
      new JacksonRuntime(RuntimeConfiguration.builder().withSilentTypeErrors(true).build());

  private final AwsCall call;
  private final AwsOperation.Waiter waiter;

  WaiterPoll(AwsCall call, String name) {
    this.call = call;
    this.waiter =
        ShapedValues.operation(call).waiters().stream()
            .filter(known -> known.name().equals(name))
            .findFirst()
            .orElseThrow(() ->
                new RunbookException(
                    RunbookError.INPUT_INVALID, Text.of("waiter.unknown", call, name)));
  }

  /**
   * The answer at which the waiter succeeds; an empty one where an error is its success.
   *
   * @param waits false where nothing was changed that could be waited for: any state is then taken
   */
  Map<String, Object> answer(Supplier<AwsAnswer> reading, boolean waits) {
    Map<String, Object> fields;
    Optional<Acceptor> accepted;
    try {
      AwsAnswer answer = reading.get();
      if (answer.bool(JoinedPages.TRUNCATED)) {
        throw new RunbookException(
            RunbookError.TARGET_INVALID, Text.of("waiter.cut", waiter.name()));
      }
      fields = answer.fields();
      JsonNode tree = Json.mapper().valueToTree(ShapedValues.withApiNames(call, fields));
      accepted = waiter.acceptors().stream().filter(one -> accepts(one, tree)).findFirst();
    } catch (AwsError e) {
      fields = Map.of();
      accepted =
          Optional.of(
              waiter.acceptors().stream()
                  .filter(one -> accepts(one, e))
                  .findFirst()
                  .orElseThrow(() -> e));
    }
    String state = accepted.map(Acceptor::state).orElse("retry");
    if (!waits || state.equals("success")) {
      return fields;
    }
    throw state.equals("failure")
        ? new RunbookException(
            RunbookError.STEP_LATE,
            Text.of("waiter.failed", waiter.name(), said(accepted.orElseThrow())))
        : new RunbookException(
            RunbookError.TARGET_TRANSIENT, Text.of("waiter.pending", waiter.name()));
  }

  private static String said(Acceptor acceptor) {
    return acceptor.argument().map(path -> path + ": ").orElse("") + acceptor.expected();
  }

  private static boolean accepts(Acceptor acceptor, AwsError error) {
    String expected = acceptor.expected().toString();
    return switch (acceptor.matcher()) {
      case "status" -> expected.equals(Integer.toString(error.status()));
      case "error" -> expected.equals("true") || error.is(expected);
      default -> false;
    };
  }

  private static boolean accepts(Acceptor acceptor, JsonNode answer) {
    String expected = acceptor.expected().toString();
    JsonNode found =
        acceptor.argument().map(path -> PATHS.compile(path).search(answer)).orElse(answer);
    Predicate<JsonNode> fits = node -> node.asText().equals(expected);
    return switch (acceptor.matcher()) {
      case "status" -> expected.startsWith("2");
      case "error" -> expected.equals("false");
      case "path" -> fits.test(found);
      case "pathAll" -> !found.isEmpty() && found.valueStream().allMatch(fits);
      case "pathAny" -> found.valueStream().anyMatch(fits);
      default -> throw new IllegalStateException("unknown matcher " + acceptor.matcher());
    };
  }
}
