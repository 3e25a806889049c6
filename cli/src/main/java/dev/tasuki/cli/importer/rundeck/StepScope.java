package dev.tasuki.cli.importer.rundeck;

import dev.tasuki.cli.importer.draft.DraftText;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Where steps run, and the values that earlier steps in the same place have produced. */
final class StepScope {
  /** The name of a loop's item. */
  static final String HOST = "host";

  private static final Pattern OWN_OUTPUT =
      Pattern.compile("(?<!\\.)steps\\.\\w+\\.outputs\\.\\w+");

  private final String runner;
  private final boolean onHost;
  private final Map<String, String> expressions = new HashMap<>();

  StepScope(String runner, boolean onHost) {
    this.runner = runner;
    this.onHost = onHost;
  }

  String runner() {
    return runner;
  }

  /** Whether the steps are in a loop over hosts. */
  boolean onHost() {
    return onHost;
  }

  /** As in Rundeck, a later step replaces the value only if it has produced one. */
  void produce(String variable, String expression) {
    expressions.merge(
        variable,
        expression,
        (earlier, later) -> "(%s != '' ? %s : %s)".formatted(later, later, earlier));
  }

  /** From now on, what the steps of this loop produced is read from its item for the same host. */
  void leaveLoop(String loop) {
    String item = "steps." + loop + ".filter(one, one.item == " + HOST + ")[0].$0.orValue('')";
    expressions.replaceAll((_, expression) -> OWN_OUTPUT.matcher(expression).replaceAll(item));
  }

  /** The scope of an error handler, which also sees the exit code of the failed step. */
  StepScope afterFailure(String exitCode) {
    StepScope handler = new StepScope(runner, onHost);
    handler.expressions.putAll(expressions);
    handler.expressions.put("RD_RESULT_RESULTCODE", exitCode);
    return handler;
  }

  Optional<String> value(String variable) {
    if (variable.equals("RD_NODE_NAME") || variable.equals("RD_NODE_HOSTNAME")) {
      return Optional.of(onHost ? DraftText.of(HOST) : "localhost");
    }
    if (expressions.containsKey("RD_RESULT_RESULTCODE") && variable.equals("RD_RESULT_REASON")) {
      return Optional.of("NonZeroResultCode");
    }
    return Optional.ofNullable(expressions.get(variable)).map(DraftText::of);
  }
}
