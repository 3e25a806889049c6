package dev.tasuki.runbook.iam;

import com.google.common.collect.Lists;
import dev.tasuki.values.json.Json;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Accumulates the IAM permissions that one identity needs. */
public final class IdentityRights {
  /** The maximum length of an IAM managed policy. */
  private static final int LONGEST = 6_144;

  private static final int MOST_ACTIONS = 50;
  private static final int MOST_RESOURCES = 10;

  /** Condition → action → resources. */
  private final Map<Map<String, Object>, SortedMap<String, SortedSet<String>>> resources =
      new TreeMap<>(Comparator.comparing(Json::write));

  private final SortedMap<String, SortedSet<String>> runbooks = new TreeMap<>();
  private final SortedSet<String> byService = new TreeSet<>();
  private final List<IamStatement> denied = new ArrayList<>();

  void allow(String action, List<String> arns, String runbook) {
    allow(action, arns, Map.of(), runbook);
  }

  void allow(String action, List<String> arns, Map<String, Object> condition, String runbook) {
    if (arns.isEmpty()) {
      return;
    }
    resources
        .computeIfAbsent(condition, _ -> new TreeMap<>())
        .computeIfAbsent(action, _ -> new TreeSet<>())
        .addAll(arns);
    runbooks.computeIfAbsent(action, _ -> new TreeSet<>()).add(runbook);
  }

  void allowByService(String action) {
    byService.add(action);
  }

  void deny(IamStatement statement) {
    denied.add(statement);
  }

  List<String> actions() {
    return List.copyOf(runbooks.keySet());
  }

  /** The runbooks that need anything of it. */
  public List<String> runbooks() {
    return runbooks.values().stream()
        .flatMap(Collection::stream)
        .filter(runbook -> !runbook.equals(LeastRights.DOCTOR))
        .distinct()
        .toList();
  }

  /** The runbooks that need an action. */
  public List<String> neededBy(String action) {
    return List.copyOf(runbooks.getOrDefault(action, new TreeSet<>()));
  }

  /** What it calls itself; actions on the same resources share a statement. */
  public List<IamStatement> direct() {
    return resources.entrySet().stream()
        .flatMap(some -> statements(some.getValue(), some.getKey()).stream())
        .toList();
  }

  private static List<IamStatement> statements(
      SortedMap<String, SortedSet<String>> resources, Map<String, Object> condition) {
    Map<List<String>, List<String>> actions = new LinkedHashMap<>();
    resources.forEach((action, arns) ->
        Lists.partition(arns.contains("*") ? ResourceArns.ANY : List.copyOf(arns), MOST_RESOURCES)
            .forEach(some -> actions.computeIfAbsent(some, _ -> new ArrayList<>()).add(action)));
    List<IamStatement> statements = new ArrayList<>();
    actions.forEach((arns, all) ->
        Lists.partition(all, MOST_ACTIONS)
            .forEach(some -> statements.add(new IamStatement(true, some, arns, condition))));
    return statements;
  }

  /** Policy documents, each short enough for IAM; none where nothing is needed. */
  public List<Map<String, Object>> policies() {
    List<IamStatement> all = new ArrayList<>(denied);
    all.addAll(direct());
    Lists.partition(List.copyOf(byService), MOST_ACTIONS)
        .forEach(some ->
            all.add(new IamStatement(true, some, ResourceArns.ANY, IamStatement.BY_SERVICE)));
    List<Map<String, Object>> policies = new ArrayList<>();
    int from = 0;
    for (int to = 1; to <= all.size(); to++) {
      if (to == all.size() || IamStatement.text(all.subList(from, to + 1)).length() > LONGEST) {
        policies.add(IamStatement.document(all.subList(from, to)));
        from = to;
      }
    }
    return policies;
  }
}
