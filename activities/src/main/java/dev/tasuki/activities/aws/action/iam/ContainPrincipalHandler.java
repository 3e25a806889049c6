package dev.tasuki.activities.aws.action.iam;

import dev.tasuki.activities.aws.action.AwsHandler;
import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.action.AwsSteps;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.catalogue.aws.ContainPrincipal;
import dev.tasuki.catalogue.aws.ContainPrincipal.Input;
import dev.tasuki.catalogue.aws.ContainPrincipal.Output;
import dev.tasuki.values.altered.AlterationLog;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Denies everything to a user or role, or to the sessions that a role has now. */
public final class ContainPrincipalHandler extends AwsHandler<Input, Output> {
  private static final int MOST_POLICIES = 50;
  private static final String ISSUED = "aws:TokenIssueTime";

  public ContainPrincipalHandler(AwsSteps steps) {
    super(steps);
  }

  @Override
  protected Prepared<Output> prepare(Input input, AwsStep step) {
    ContainedPrincipal principal =
        new ContainedPrincipal(input.principal(), input.incident(), step);
    boolean sessions = input.mode() == ContainPrincipal.Mode.SESSIONS;
    if (sessions && !principal.role()) {
      throw new RunbookException(
          RunbookError.INPUT_INVALID, Text.of("principal.no-sessions", input.principal()));
    }
    List<String> others = principal.others().stream().collect(AlterationLog.atMost(MOST_POLICIES));
    if (principal.contained() && suffices(step.read(principal.onPolicy("Get")), sessions)) {
      return Prepared.nothing(
          principal.facts(),
          List.of(Text.of("principal.contained", principal.policy())),
          new Output(step.sent(), principal.policy(), others),
          step.sent());
    }
    String issuedBefore =
        sessions ? step.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1).toString() : "";
    AwsCall put =
        step.plan(
            principal.onPolicy("Put").with("policyDocument", Json.write(denial(issuedBefore))),
            input::principal);
    Text effect = Text.of(sessions ? "principal.sessions" : "principal.all", input.principal());
    return Prepared.change(
        principal.facts(),
        List.of(effect),
        () -> {
          step.change(put);
          return new Output(true, principal.policy(), others);
        });
  }

  /**
   * Checks the policy's content, not its name: an attacker with this identity may have rewritten
   * it.
   */
  private static boolean suffices(AwsAnswer policy, boolean sessions) {
    String text = policy.text("policyDocument").strip();
    SortedMap<String, Object> document =
        Json.tree(
            Json.read(
                text.startsWith("{") ? text : URLDecoder.decode(text, StandardCharsets.UTF_8),
                Object.class));
    String issuedBefore =
        new AwsAnswer(document, "").text("Statement.Condition.DateLessThan." + ISSUED);
    return document.equals(denial(sessions ? issuedBefore : ""));
  }

  private static Map<String, Object> denial(String issuedBefore) {
    Map<String, Object> statement =
        new TreeMap<>(Map.of("Effect", "Deny", "Action", "*", "Resource", "*"));
    if (!issuedBefore.isEmpty()) {
      statement.put("Condition", Map.of("DateLessThan", Map.of(ISSUED, issuedBefore)));
    }
    return Map.of("Version", "2012-10-17", "Statement", List.of(statement));
  }
}
