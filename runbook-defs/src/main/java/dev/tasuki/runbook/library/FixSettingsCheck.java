package dev.tasuki.runbook.library;

import dev.tasuki.catalogue.kubernetes.fixes.FixPlaceholders;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.customise.FixSetting;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.ParameterType;
import dev.tasuki.runbook.parameter.ParameterReading;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Checks that each row of {@code fixes} names a loaded runbook that accepts its parameters. */
final class FixSettingsCheck {
  private FixSettingsCheck() {}

  static List<Problem> problems(
      Optional<TasukiConfiguration> configuration, SortedMap<String, CheckedRunbook> runbooks) {
    Problems problems = new Problems();
    for (FixSetting row : configuration.map(TasukiConfiguration::fixes).orElse(List.of())) {
      String id = row.runbook().text();
      CheckedRunbook runbook = runbooks.get(id);
      if (runbook == null || isUnlisted(runbook, configuration)) {
        List<String> others =
            runbooks.keySet().stream().filter(other -> !other.equals(id)).toList();
        problems.add(
            Problem.error(
                    RunbookError.RUNBOOK_UNKNOWN,
                    row.runbook().place(),
                    Text.of("fixes.not-loaded", id))
                .withHint(
                    NearestName.of(id, others)
                        .map(NearestName::proposal)
                        .orElse(Text.of("fixes.not-loaded.hint"))));
      } else {
        checkParameters(row, runbook.definition().parameters(), problems);
      }
    }
    return problems.sorted();
  }

  private static boolean isUnlisted(
      CheckedRunbook runbook, Optional<TasukiConfiguration> configuration) {
    return runbook.source().file().startsWith(ShippedFiles.PLACE)
        && !ShippedFiles.chosen(configuration, new Problems()).contains(runbook.definition().id());
  }

  private static void checkParameters(FixSetting row, List<Parameter> declared, Problems problems) {
    Text runbook = Text.of("subject.runbook.quoted", row.runbook().text());
    Map<String, Parameter> byName = new TreeMap<>();
    for (Parameter parameter : declared) {
      parameter.names().forEach(name -> byName.put(name, parameter));
      if (parameter.required() && Collections.disjoint(parameter.names(), row.with().keySet())) {
        problems.add(
            Problem.warning(
                    RunbookError.PARAMETER_INVALID,
                    row.runbook().place(),
                    Text.of("argument.missing", runbook, parameter.name()))
                .withHint(Text.of("fixes.missing.hint")));
      }
    }
    for (Map.Entry<String, Scalar> given : row.with().entrySet()) {
      String name = given.getKey();
      Scalar value = given.getValue();
      Parameter parameter = byName.get(name);
      if (parameter == null) {
        problems.add(
            invalid(value, Text.of("argument.unknown", runbook, name))
                .withHint(
                    NearestName.hint(name, byName.keySet(), Text.of("known.parameters"))
                        .orElse(Text.of("hint.remove-it"))));
      } else if (FixPlaceholders.in(value.text()).isEmpty()
          && ParameterReading.of(parameter, value.text()) instanceof ParameterReading.Bad bad) {
        String shown = parameter.type() == ParameterType.SECRET ? "***" : value.text();
        problems.add(invalid(value, Text.of("parameter.wrong", name, shown, bad.expected())));
      }
    }
  }

  private static Problem invalid(Scalar value, Text message) {
    return Problem.error(RunbookError.PARAMETER_INVALID, value.place(), message);
  }
}
