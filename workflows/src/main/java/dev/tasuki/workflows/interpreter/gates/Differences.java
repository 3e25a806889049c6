package dev.tasuki.workflows.interpreter.gates;

import dev.tasuki.catalogue.script.PreviewFacts;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.view.asked.ShownScript;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.state.GateMemory;
import dev.tasuki.workflows.interpreter.state.RequestContents;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.TreeMap;

/** Words how values differ from those that approvers saw. */
final class Differences {
  private static final int SHOWN = 200;

  private Differences() {}

  static List<Text> ofValues(
      String path, SortedMap<String, Object> then, SortedMap<String, Object> now) {
    SequencedSet<String> names = new LinkedHashSet<>(then.keySet());
    names.addAll(now.keySet());
    List<Text> differences = new ArrayList<>();
    names.removeIf(name -> then.get(name) instanceof String text && text.equals(now.get(name)));
    for (String name : names) {
      String before = then.containsKey(name) ? Json.write(then.get(name)) : "absent";
      String after = now.containsKey(name) ? Json.write(now.get(name)) : "absent";
      if (!before.equals(after)) {
        differences.add(
            Text.of("fact.changed", path + " " + name, Run.cut(before, 200), Run.cut(after, 200)));
      }
    }
    return differences;
  }

  /** If only some of a script's variables were known, those that approvers saw must not change. */
  static List<Text> ofVariables(GateMemory.Part part, Map<String, Object> input) {
    SortedMap<String, Object> then = new TreeMap<>();
    SortedMap<String, Object> now = new TreeMap<>();
    for (String name : part.deferred().keySet()) {
      if (part.shown().input().get(name) instanceof Map<?, ?> shown
          && input.get(name) instanceof Map<?, ?> given) {
        shown.forEach((variable, value) -> then.put(variable.toString(), value));
        given.forEach((variable, value) -> now.put(variable.toString(), value));
      }
    }
    then.values().removeIf(value -> ShownScript.templateOf(value).isPresent());
    now.keySet().retainAll(then.keySet());
    return ofValues(part.path(), then, now);
  }

  /** One line for each value, by which two revisions are compared. */
  static List<String> lines(RequestContents request) {
    List<String> lines = new ArrayList<>();
    for (GateMemory.Part it : request.parts()) {
      lines.addAll(lines(it.path(), List.of(it.input(), it.deferred(), it.facts())));
    }
    for (GateMemory.Aside it : request.cleanups()) {
      lines.addAll(lines(it.path(), List.of(it.input(), it.deferred())));
    }
    for (BoundPart it : BoundPart.folded(request.bound())) {
      lines.add(it.inWords().english() + " = " + Run.cut(it.valueInWords().english(), SHOWN));
    }
    return lines;
  }

  private static List<String> lines(String path, List<SortedMap<String, ?>> values) {
    return values.stream()
        .flatMap(named -> named.entrySet().stream())
        .map(one ->
            path
                + " "
                + one.getKey()
                + " = "
                + Run.cut(Json.write(beginning(one.getValue())), SHOWN))
        .toList();
  }

  private static Object beginning(Object value) {
    Optional<PreviewFacts> preview = PreviewFacts.of(value);
    if (preview.isPresent()) {
      return preview.get().inWords().cut(SHOWN / 2).english() + " " + Json.digest(value);
    }
    return value instanceof String text && text.length() > 2 * SHOWN
        ? text.substring(0, 2 * SHOWN)
        : value;
  }

  /** How the previews of scripts in a request differ from those in the request before it. */
  static List<Text> ofPreviews(List<GateMemory.Part> before, RequestContents request) {
    List<Text> differences = new ArrayList<>();
    for (GateMemory.Part earlier : before) {
      Optional<PreviewFacts> was = preview(earlier);
      Optional<PreviewFacts> is =
          was.flatMap(_ -> request.part(earlier.path())).flatMap(Differences::preview);
      if (is.isPresent() && !is.equals(was)) {
        differences.add(is.get().differenceFrom(was.orElseThrow(), earlier.path()));
      }
    }
    return differences;
  }

  private static Optional<PreviewFacts> preview(GateMemory.Part part) {
    return PreviewFacts.of(part.shown().action(), part.input());
  }
}
