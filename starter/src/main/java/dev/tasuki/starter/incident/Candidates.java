package dev.tasuki.starter.incident;

import dev.tasuki.incidents.model.WantedDiagnoses;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.ParameterType;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.parameter.ParameterValues;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;

/** Reads the lines by which a run names runbooks to diagnose. */
final class Candidates {
  private static final int MOST = 30;

  private Candidates() {}

  /** A runbook with its parameters, and the names of the required ones that it lacks. */
  record Candidate(String runbook, SortedMap<String, Object> parameters, List<String> lacking) {}

  /** The durations that a candidate sets in place of their defaults, as a start records them. */
  static List<String> shortened(Candidate candidate, RunbookDefinition runbook) {
    SortedMap<String, Object> values =
        ParameterValues.check(runbook, candidate.parameters()).values();
    return runbook.parameters().stream()
        .filter(it -> it.type() == ParameterType.DURATION && !it.required())
        .flatMap(it ->
            Optional.ofNullable(values.get(it.name()))
                .filter(value -> !it.defaultValue().equals(Optional.of(value)))
                .stream())
        .map(String::valueOf)
        .toList();
  }

  /** The first line of each runbook, in their order. Those that are not loaded are left out. */
  static List<Candidate> of(
      WantedDiagnoses wanted, Function<String, Optional<RunbookDefinition>> loaded) {
    SortedMap<String, Object> known = WantedDiagnoses.values(wanted.known());
    Map<String, Candidate> candidates = new LinkedHashMap<>();
    for (String line : wanted.candidates().stream().limit(MOST).toList()) {
      List<String> words = List.of(line.strip().split(" +", -1));
      loaded
          .apply(words.getFirst())
          .ifPresent(it -> candidates.putIfAbsent(it.id(), candidate(it, words, known)));
    }
    return List.copyOf(candidates.values());
  }

  /** A team's own runbook of a shipped id may have other parameters. */
  private static Candidate candidate(
      RunbookDefinition runbook, List<String> words, SortedMap<String, Object> known) {
    SortedMap<String, Object> values =
        ParameterValues.renamed(runbook.parameters(), WantedDiagnoses.values(words));
    values.keySet().retainAll(runbook.parameters().stream().map(Parameter::name).toList());
    List<String> required =
        runbook.parameters().stream().filter(Parameter::required).map(Parameter::name).toList();
    // What is known belongs together, and not to what a probe has found.
    if (values.isEmpty()) {
      Map<String, Object> renamed = ParameterValues.renamed(runbook.parameters(), known);
      // An empty default stands for a value that only some cases need, such as a namespace.
      runbook.parameters().stream()
          .filter(it -> it.required() || it.defaultValue().equals(Optional.of("")))
          .map(Parameter::name)
          .filter(renamed::containsKey)
          .forEach(it -> values.put(it, renamed.get(it)));
    }
    return new Candidate(
        runbook.id(), values, required.stream().filter(it -> !values.containsKey(it)).toList());
  }
}
