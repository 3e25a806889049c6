package dev.tasuki.runs.view.loop;

import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.runs.view.parts.CleanupStep;
import dev.tasuki.runs.view.parts.CoveredStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Keeps the long text of a script once in an approval request. Later steps refer to the first. */
public final class RepeatedCode {
  private static final int SHORTEST = 256;
  private static final List<String> CODE = List.of("script", "probe");

  /** No value of a script's input is a mapping with this key. */
  private static final String AS_IN = "$as-in";

  private RepeatedCode() {}

  /** Replaces each repeated text by the path of the first step that has it. */
  public static OpenApproval once(OpenApproval request) {
    Map<List<String>, String> first = new HashMap<>();
    return edit(
        request,
        (path, name, value) -> {
          if (!(value instanceof String text) || text.length() < SHORTEST) {
            return value;
          }
          String earlier = first.putIfAbsent(List.of(name, text), path);
          return earlier == null ? value : Map.of(AS_IN, earlier);
        });
  }

  /** Reverses {@link #once}. */
  public static OpenApproval everywhere(OpenApproval request) {
    Map<List<Object>, Object> texts = new HashMap<>();
    return edit(
        request,
        (path, name, value) -> {
          if (value instanceof Map<?, ?> reference
              && reference.get(AS_IN) instanceof String first) {
            return texts.getOrDefault(List.of(first, name), value);
          }
          texts.put(List.of(path, name), value);
          return value;
        });
  }

  private interface Edit {
    Object apply(String path, String name, Object value);
  }

  private static OpenApproval edit(OpenApproval request, Edit edit) {
    List<CoveredStep> steps = new ArrayList<>();
    for (CoveredStep it : request.steps()) {
      steps.add(
          new CoveredStep(
              it.path(),
              it.action(),
              it.risk(),
              edit(it.path(), it.action(), it.input(), edit),
              it.facts(),
              it.effectTexts(),
              it.undoText(),
              it.fidelity()));
    }
    List<CleanupStep> asides = new ArrayList<>();
    for (CleanupStep it : request.asides()) {
      asides.add(
          new CleanupStep(
              it.path(), it.role(), it.action(), edit(it.path(), it.action(), it.input(), edit)));
    }
    return request.covering(steps, asides, request.loops());
  }

  private static SortedMap<String, Object> edit(
      String path, String action, SortedMap<String, Object> input, Edit edit) {
    SortedMap<String, Object> edited = new TreeMap<>(input);
    if (ScriptRules.applyTo(action)) {
      CODE.forEach(
          name -> edited.computeIfPresent(name, (_, value) -> edit.apply(path, name, value)));
    }
    return edited;
  }
}
