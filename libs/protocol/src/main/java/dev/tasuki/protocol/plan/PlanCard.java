package dev.tasuki.protocol.plan;

import dev.tasuki.protocol.api.PlanAnswer;
import dev.tasuki.protocol.api.PlanAnswer.Change;
import dev.tasuki.protocol.api.PlanAnswer.PlannedGate;
import dev.tasuki.runbook.customise.SettingLines;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.asked.ScriptCard;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the terminal, Slack, the console and agents show of a plan, in one language. They only lay
 * it out. Nothing is escaped, and what does not apply is empty.
 *
 * @param where the target, with its environment
 * @param parameters their values, as users write them
 * @param ruledOut says how many changes are not listed, since the parameters rule them out
 * @param settings what tasuki.yml has changed of the runbook
 * @param open other open runs on the target
 */
public record PlanCard(
    String where,
    SortedMap<String, String> parameters,
    ChangeList changes,
    String ruledOut,
    Part<ScriptCard> scripts,
    Part<Approvers> approvers,
    Part<String> settings,
    Part<String> open) {

  /** A heading, which is shown only if there is something below it. */
  public record Part<T>(String heading, List<T> items) {}

  /**
   * Who may approve the requests that have the same rules.
   *
   * @param scope their risk and target
   * @param requests their texts; empty if the scope tells them from the others
   */
  public record Approvers(String scope, List<String> requests, List<String> rules) {}

  public static PlanCard of(PlanAnswer plan, Locale language) {
    SettingLines settings = new SettingLines(language);
    SortedMap<String, String> parameters = new TreeMap<>();
    plan.parameters().forEach((name, value) -> parameters.put(name, written(value)));
    long ruledOut = plan.changes().stream().filter(Change::ruledOut).count();
    return new PlanCard(
        where(plan.target(), language),
        parameters,
        ChangeList.of(plan.changes(), plan.steps(), language),
        ruledOut == 0 ? "" : Text.of("planned.ruled-out", ruledOut).in(language),
        new Part<>(
            Text.of("asked.script.heading").in(language), ScriptCard.of(plan.scripts(), language)),
        new Part<>(Text.of("planned.approvers").in(language), approvers(plan, language)),
        new Part<>(settings.heading(), settings.of(plan.runbook(), plan.settings())),
        new Part<>(
            Text.of("planned.open", plan.target().name()).in(language),
            plan.open().stream().map(line -> openRun(line, language)).toList()));
  }

  /** A line of the API about another open run, with its state in the reader's language. */
  public static String openRun(String line, Locale language) {
    String said = line;
    for (RunState state : RunState.values()) {
      said =
          said.replace(
              " · " + state.word() + " · ",
              " · " + Text.of("view.run." + state.word()).in(language) + " · ");
    }
    return said;
  }

  private static String where(Target target, Locale language) {
    if (!target.isPlace()) {
      return Text.of("planned.nowhere").in(language);
    }
    String kind =
        Text.exists("planned.kind." + target.kind())
            ? Text.of("planned.kind." + target.kind()).in(language)
            : target.kind();
    return Text.of("planned.where", target.environment(), kind, target.name()).in(language);
  }

  private static String written(Object value) {
    return switch (value) {
      case String text when !text.isEmpty() -> DurationText.asWritten(text);
      case Double number -> BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
      default -> Json.write(value);
    };
  }

  private static List<Approvers> approvers(PlanAnswer plan, Locale language) {
    Map<Approvers, List<String>> requests = new LinkedHashMap<>();
    for (PlannedGate gate : plan.gates()) {
      if (!isRuledOut(gate, plan)) {
        String scope =
            Text.of("planned.scope", ChangeRow.riskInWords(gate.risk(), language), gate.target())
                .in(language);
        requests
            .computeIfAbsent(
                new Approvers(scope, List.of(), rules(gate, language)), _ -> new ArrayList<>())
            .add(gate.ask());
      }
    }
    List<Approvers> all = new ArrayList<>();
    requests.forEach((one, asks) -> {
      boolean ambiguous =
          requests.keySet().stream().filter(other -> other.scope().equals(one.scope())).count() > 1;
      // The requests of a ring cover no change of their own, and only they name its waves.
      all.add(
          ambiguous || plan.target().kind().equals("ring")
              ? new Approvers(one.scope(), asks.stream().distinct().toList(), one.rules())
              : one);
    });
    return List.copyOf(all);
  }

  private static boolean isRuledOut(PlannedGate gate, PlanAnswer plan) {
    List<Change> covered =
        plan.changes().stream()
            .filter(change -> change.gate().equals(Optional.of(gate.ask())))
            .toList();
    return !covered.isEmpty() && covered.stream().allMatch(Change::ruledOut);
  }

  private static List<String> rules(PlannedGate gate, Locale language) {
    if (gate.nobodyText().isPresent()) {
      return List.of(Text.of("planned.nobody", gate.nobodyText().get()).in(language));
    }
    List<String> rules = new ArrayList<>();
    for (List<String> groups : gate.approvals().stream().distinct().toList()) {
      rules.add(
          Text.of(
                  "planned.approvals",
                  Collections.frequency(gate.approvals(), groups),
                  String.join(", ", groups))
              .in(language));
    }
    rules.add(
        gate.people().isEmpty()
            ? Text.of("planned.nobody-else").in(language)
            : Text.of("planned.people", String.join(", ", gate.people())).in(language));
    if (!gate.forms().isEmpty()) {
      rules.add(Text.of("planned.forms").in(language));
    }
    gate.expires()
        .ifPresent(
            after -> rules.add(Text.of("planned.expires", DurationText.write(after)).in(language)));
    return List.copyOf(rules);
  }
}
