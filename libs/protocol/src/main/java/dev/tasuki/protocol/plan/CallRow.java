package dev.tasuki.protocol.plan;

import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.protocol.api.OneOffPlan;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One step of a one-off run, as its proposer confirms it. Nothing is escaped.
 *
 * @param title the pasted line
 * @param call the action with its inputs
 * @param risk as the API names it
 * @param undo what takes it back, or why nothing does; empty for a read
 */
public record CallRow(String title, String call, String risk, String riskInWords, String undo) {
  /** The plan's listing of a script has these. */
  private static final Set<String> LISTED = Set.of("script", RunScript.UNBOUND);

  public static List<CallRow> of(OneOffPlan plan, Locale language) {
    return plan.calls().stream()
        .map(call ->
            new CallRow(
                call.title(),
                call.action() + inputs(call),
                call.risk(),
                ChangeRow.riskInWords(call.risk(), language),
                plan.plan().changes().stream()
                    .filter(change -> change.step().equals(call.step()))
                    .map(change -> ChangeRow.of(change, false, language).undo())
                    .findFirst()
                    .orElse("")))
        .toList();
  }

  private static String inputs(OneOffPlan.Call call) {
    return call.input().entrySet().stream()
        .filter(it -> !call.action().startsWith("script.") || !LISTED.contains(it.getKey()))
        .map(it -> " " + it.getKey() + "=" + written(it.getValue()))
        .collect(Collectors.joining());
  }

  private static String written(Object value) {
    return value instanceof String word && word.matches("[\\w./:-]+") ? word : Json.write(value);
  }
}
