package dev.tasuki.runbook.customise;

import dev.tasuki.configuration.customise.RunbookSettings.Start;
import dev.tasuki.configuration.customise.RunbookSettings.Triggers;
import dev.tasuki.runbook.definition.Trigger;
import dev.tasuki.runbook.parse.Keywords;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Changes what the triggers of a runbook may start. They are chosen by source, or by an alert or
 * failure that they name, never by position, so that a setting means the same after a release has
 * reordered them.
 */
final class TriggerEdit {
  private static final Pattern NAMING =
      Pattern.compile(
          "alert\\.(name|failure|labels\\.alertname)\\s*(?:==|in)\\s*(\\[[^]]*]|\"[^\"]*\"|'[^']*')");
  private static final Pattern QUOTED = Pattern.compile("[\"']([^\"']+)[\"']");
  private static final List<String> ALERT_SOURCES =
      Keywords.SOURCES.stream().filter(source -> !source.equals(Keywords.SCHEDULE)).toList();

  private final String runbook;
  private final Problems problems;
  private final List<Edited> triggers = new ArrayList<>();

  TriggerEdit(String runbook, List<YamlNode> written, Problems problems) {
    this.runbook = runbook;
    this.problems = problems;
    written.forEach(node -> triggers.add(new Edited(node)));
  }

  /** Those that it adds keep the {@code start} that they are written with. */
  void apply(Triggers given) {
    given.start().ifPresent(start -> triggers.forEach(one -> one.startAll(start)));
    given.sources().forEach(this::source);
    given.alerts().forEach(this::alert);
    given.added().forEach(node -> triggers.add(new Edited(node)));
  }

  private void source(Start given) {
    String name = given.name().text();
    SortedSet<String> known = new TreeSet<>();
    for (Edited one : triggers) {
      known.add(one.source());
      if (one.source().equals(name)) {
        one.startAll(given.start());
      } else if (one.source().equals(Trigger.ANY_SOURCE)) {
        known.addAll(ALERT_SOURCES);
        if (ALERT_SOURCES.contains(name)) {
          one.startIf("alert.source == " + Json.write(name), given.start());
        }
      }
    }
    checkKnown(given.name(), known, Text.of("known.sources"));
  }

  private void alert(Start given) {
    String name = given.name().text();
    SortedSet<String> known = new TreeSet<>();
    for (Edited one : triggers) {
      Map<String, String> fields = one.named();
      known.addAll(fields.keySet());
      if (fields.containsKey(name)) {
        one.startIf("alert." + fields.get(name) + " == " + Json.write(name), given.start());
      }
    }
    checkKnown(given.name(), known, Text.of("known.names"));
  }

  private void checkKnown(Scalar name, SortedSet<String> known, Text what) {
    if (!known.contains(name.text())) {
      Problem problem =
          Problem.error(
              RunbookError.REFERENCE_UNKNOWN,
              name.place(),
              Text.of("trigger.unknown", runbook, name.text()));
      problems.add(
          NearestName.hint(name.text(), known, what).map(problem::withHint).orElse(problem));
    }
  }

  List<YamlNode> all() {
    return triggers.stream().flatMap(Edited::result).toList();
  }

  /** An added trigger in one line. */
  static String shown(YamlNode trigger) {
    return Stream.of("source", "cron", "when")
        .flatMap(key -> new Edited(trigger).scalar(key).stream())
        .map(value -> value.text().strip())
        .collect(Collectors.joining(": "));
  }

  private static final class Edited {
    private final YamlNode node;

    /** Maps each condition to the start mode of matching alerts. The last match wins. */
    private final SequencedMap<String, Scalar> exceptions = new LinkedHashMap<>();

    private Optional<Scalar> start = Optional.empty();

    Edited(YamlNode node) {
      this.node = node;
    }

    void startAll(Scalar other) {
      start = Optional.of(other);
      exceptions.clear();
    }

    void startIf(String condition, Scalar other) {
      exceptions.putLast(condition, other);
    }

    Optional<Scalar> scalar(String key) {
      return node instanceof Mapping map ? YamlEdits.scalar(map, key) : Optional.empty();
    }

    String source() {
      return scalar("source").map(Scalar::text).orElse("");
    }

    /** Each alert or failure that its condition names → the field that has this name. */
    Map<String, String> named() {
      Map<String, String> fields = new HashMap<>();
      Matcher naming = NAMING.matcher(scalar("when").map(Scalar::text).orElse(""));
      while (naming.find()) {
        String field = naming.group(1).equals("failure") ? "failure" : "name";
        QUOTED.matcher(naming.group(2)).results().forEach(name -> fields.put(name.group(1), field));
      }
      return fields;
    }

    /** One trigger for each exception, and one for all other alerts. */
    Stream<YamlNode> result() {
      if (!(node instanceof Mapping trigger)) {
        return Stream.of(node);
      }
      List<YamlNode> all = new ArrayList<>();
      String others = "";
      for (Map.Entry<String, Scalar> one : exceptions.reversed().entrySet()) {
        starting(only(trigger, others + one.getKey() + " && "), Optional.of(one.getValue()))
            .forEach(all::add);
        others += "!(" + one.getKey() + ") && ";
      }
      return Stream.concat(all.stream(), starting(only(trigger, others), start));
    }

    private Mapping only(Mapping trigger, String conditions) {
      if (conditions.isEmpty()) {
        return trigger;
      }
      Scalar when =
          scalar("when")
              .orElseGet(() -> YamlEdits.text(exceptions.firstEntry().getValue(), "true"));
      String end = when.text().contains("//") ? "\n)" : ")";
      return YamlEdits.with(
          trigger,
          "when",
          YamlEdits.text(when, conditions + "(" + when.text().strip() + end),
          when);
    }

    private static Stream<YamlNode> starting(Mapping trigger, Optional<Scalar> start) {
      if (start.isEmpty()) {
        return Stream.of(trigger);
      }
      return start.get().text().equals(Triggers.OFF)
          ? Stream.empty()
          : Stream.of(YamlEdits.with(trigger, "start", start.get(), start.get()));
    }
  }
}
