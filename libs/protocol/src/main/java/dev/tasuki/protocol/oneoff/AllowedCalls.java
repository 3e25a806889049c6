package dev.tasuki.protocol.oneoff;

import dev.tasuki.catalogue.aws.CallAws;
import dev.tasuki.catalogue.kubernetes.SetField;
import dev.tasuki.catalogue.script.ReadScript;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.catalogue.script.ScriptFolder;
import dev.tasuki.configuration.policy.OneOffRule;
import dev.tasuki.configuration.runner.Runner;
import dev.tasuki.configuration.runner.RunnerRules;
import dev.tasuki.configuration.runner.RunnerSecret;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.VisibleText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Pattern;

/**
 * Checks one call against a rule, with its inputs as they are written or as they run.
 *
 * @param step what refusals call the step
 */
record AllowedCalls(OneOffRule rule, Map<String, Runner> runners, String step) {
  /** These would bring code or data that the approver does not see, or run before the approval. */
  private static final List<String> NOT_IN_SCRIPTS =
      List.of(RunScript.FILES, RunScript.PREVIEW, ScriptFolder.KEY);

  private static final Pattern SECRET = Pattern.compile("secret:[a-z-]+/.*", Pattern.DOTALL);

  void check(String action, SortedMap<String, Object> with) {
    if (action.equals(RunScript.NAME) || action.equals(ReadScript.NAME)) {
      checkScript(action, with);
      return;
    }
    if (action.equals(CallAws.CONTRACT.name())) {
      String service = String.valueOf(with.get("service"));
      String operation = String.valueOf(with.get("operation"));
      if (!rule.allowsOperation(service, operation)) {
        throw unlisted(service + " " + operation, "operations");
      }
    } else if (!rule.allowsAction(action)) {
      RunbookException refusal = unlisted(action, "actions");
      throw isUncordon(action, with)
          ? OneOffBounds.refused(refusal.text().then(Optional.of(Text.of("one-off.uncordon"))))
          : refusal;
    }
    // Even a masked preview says whether a guessed value is the present one.
    if (OneOffRule.REVEALING.containsKey(action) && "Secret".equals(with.get("kind"))) {
      throw OneOffBounds.refused(Text.of("one-off.changes-secret", step));
    }
    if (OneOffShape.texts(with).anyMatch(SECRET.asMatchPredicate())) {
      throw OneOffBounds.refused(Text.of("one-off.takes-secret", step));
    }
  }

  /** Whoever has listed {@code kubernetes.uncordon} expects it to allow such a line. */
  private static boolean isUncordon(String action, SortedMap<String, Object> with) {
    return action.equals(SetField.CONTRACT.name())
        && "/spec/unschedulable".equals(with.get("field"));
  }

  private void checkScript(String action, SortedMap<String, Object> with) {
    String runner = String.valueOf(with.get("runner"));
    OneOffRule.Scripts allowed = rule.runners().get(runner);
    if (allowed == null) {
      throw unlisted(runner, "runners");
    }
    Optional<String> identity = Optional.ofNullable(with.get("identity")).map(Object::toString);
    if (!identity.equals(allowed.identity())) {
      throw OneOffBounds.refused(Text.of("one-off.other-identity", step, runner));
    }
    // Under an identity that can make changes, the claim to read would lower the risk.
    if (action.equals(ReadScript.NAME)
        && runners.containsKey(runner)
        && !RunnerRules.of(runners, runner).identity(identity, true).reads()) {
      throw OneOffBounds.refused(Text.of("one-off.read-can-change", step, runner));
    }
    for (String reference : OneOffShape.texts(with.getOrDefault("secrets", Map.of())).toList()) {
      if (allowed.secrets().stream().noneMatch(it -> reference.equals(RunnerSecret.PREFIX + it))) {
        throw unlisted(
            reference.replace(RunnerSecret.PREFIX, ""), "runners." + runner + ".secrets");
      }
    }
    for (String input : NOT_IN_SCRIPTS) {
      if (with.containsKey(input)) {
        throw OneOffBounds.refused(Text.of("one-off.key", step, input));
      }
    }
  }

  private RunbookException unlisted(String name, String key) {
    return OneOffBounds.refused(
        Text.of("one-off.unlisted", step, ShortText.of(VisibleText.of(name), 200), key));
  }
}
