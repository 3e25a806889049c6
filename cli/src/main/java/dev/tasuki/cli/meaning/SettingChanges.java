package dev.tasuki.cli.meaning;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.GateRule;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Compares two versions of tasuki.yml, section by section. */
final class SettingChanges {
  private SettingChanges() {}

  static List<MeaningChange> between(Version before, Version after) {
    List<MeaningChange> changes = new ArrayList<>();
    if (before.configuration().isPresent() && after.configuration().isPresent()) {
      changes.addAll(gates(before.configuration().get(), after));
    }
    SortedSet<String> sections = new TreeSet<>(before.settings().keySet());
    sections.addAll(after.settings().keySet());
    for (String section : sections) {
      List<String> lines = DiffLines.ofTrees(section(before, section), section(after, section));
      if (!lines.isEmpty()) {
        changes.add(
            MeaningChange.general(
                ChangeKind.SETTING, Text.of("meaning.setting.changed", section), lines));
      }
    }
    return changes;
  }

  private static Map<String, Object> section(Version version, String key) {
    Map<String, Object> values = new TreeMap<>();
    Optional.ofNullable(version.settings().get(key))
        .ifPresent(value -> flatten(key, value, values));
    return values;
  }

  /** Each value gets a line of its own, so that a new entry is not cut short. */
  private static void flatten(String path, Object value, Map<String, Object> values) {
    if (value instanceof Map<?, ?> map && !map.isEmpty()) {
      map.forEach((key, inner) -> flatten(path + "." + key, inner, values));
    } else {
      values.put(path, value);
    }
  }

  /** The policy says who passes the gates of all runbooks. */
  private static List<MeaningChange> gates(TasukiConfiguration before, Version after) {
    TasukiConfiguration now = after.configuration().orElseThrow();
    Map<List<String>, List<String>> weaker = new LinkedHashMap<>();
    for (Target target :
        Stream.concat(after.targets().stream(), Stream.of(Target.none())).toList()) {
      Target was =
          new TargetLookup(before)
              .all().stream()
                  .filter(it -> it.name().equals(target.name()) && it.kind().equals(target.kind()))
                  .findFirst()
                  .orElse(target);
      for (Risk risk : Risk.values()) {
        Optional<GateRule> old = before.policy().gateRule(risk.word(), was.environment());
        Optional<GateRule> rule = now.policy().gateRule(risk.word(), target.environment());
        if (old.isPresent() && rule.isPresent()) {
          Approval from = Approval.of(old.get(), was, before);
          Approval to = Approval.of(rule.get(), target, now);
          if (to.number() < from.number()
              || (from.each() && !to.each())
              || !from.members().containsAll(to.members())) {
            weaker
                .computeIfAbsent(
                    DiffLines.ofTrees(Json.tree(from), Json.tree(to)), _ -> new ArrayList<>())
                .add(target.name());
          }
        }
      }
    }
    List<MeaningChange> changes = new ArrayList<>();
    weaker.forEach((lines, targets) ->
        changes.add(
            MeaningChange.general(ChangeKind.GATE, Text.of("meaning.gate.policy"), lines)
                .on(
                    targets.contains(Target.none().name())
                        ? List.of()
                        : targets.stream().distinct().toList())));
    return changes;
  }

  /** How many approvals a gate needs, and who may give them. */
  record Approval(int number, boolean each, List<String> members) {
    static Approval of(GateRule rule, Target target, TasukiConfiguration configuration) {
      return new Approval(
          rule.each() ? rule.approvers().size() : rule.number(),
          rule.each(),
          rule.approvers().stream()
              .map(group -> group.equals("@owner") ? target.owner() : group)
              .flatMap(group -> Stream.ofNullable(configuration.people().groups().get(group)))
              .flatMap(group -> group.members().stream())
              .distinct()
              .sorted()
              .toList());
    }
  }
}
