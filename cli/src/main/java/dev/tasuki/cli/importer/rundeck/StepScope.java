package dev.tasuki.cli.importer.rundeck;

import dev.tasuki.runbook.draft.DraftText;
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
  private final Optional<StepScope> server;
  private final Map<String, String> expressions = new HashMap<>();

  /** The scope of the steps that Rundeck runs on its own server. */
  StepScope(String runner) {
    this(runner, Optional.empty());
  }

  private StepScope(String runner, Optional<StepScope> server) {
    this.runner = runner;
    this.server = server;
  }

  /** A scope for the hosts of a runner, whose steps also see the values of this one. */
  StepScope onHosts(String hostsRunner) {
    return new StepScope(hostsRunner, Optional.of(this));
  }

  String runner() {
    return runner;
  }

  /** Whether the steps are in a loop over hosts. */
  boolean onHost() {
    return server.isPresent();
  }

  boolean isHandler() {
    return expressions.containsKey("RD_RESULT_RESULTCODE");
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
    StepScope handler = new StepScope(runner, server);
    handler.expressions.putAll(expressions);
    handler.expressions.put("RD_RESULT_RESULTCODE", exitCode);
    return handler;
  }

  Optional<String> value(String variable) {
    if (variable.equals("RD_NODE_NAME") || variable.equals("RD_NODE_HOSTNAME")) {
      return Optional.of(onHost() ? DraftText.of(HOST) : "localhost");
    }
    if (isHandler() && variable.equals("RD_RESULT_REASON")) {
      return Optional.of("NonZeroResultCode");
    }
    return Optional.ofNullable(expressions.get(variable))
        .map(DraftText::of)
        .or(() -> server.flatMap(outer -> outer.value(variable)));
  }
}
