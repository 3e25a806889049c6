package dev.tasuki.starter.library;

import dev.tasuki.catalogue.permission.ClusterRoles;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.parameter.ParameterValues;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.pinned.SettingScope;
import dev.tasuki.runbook.trigger.TriggerMatcher;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.yaml.PackedFolder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** A validated runbook with everything needed to start it. */
public interface StartableRunbook {
  RunbookDefinition definition();

  PinnedRunbook pin();

  /** The targets whose settings it has. */
  default SettingScope scope() {
    return source().map(CheckedRunbook::scope).orElse(SettingScope.ALL);
  }

  /** This runbook with each set of settings that some target has; that for all targets first. */
  default List<StartableRunbook> variants() {
    return List.of(this);
  }

  /** The variant that runs on this target. */
  default StartableRunbook on(Target target) {
    SettingScope wanted = source().map(checked -> checked.on(target).scope()).orElse(scope());
    return variants().stream().filter(one -> one.scope().equals(wanted)).findFirst().orElseThrow();
  }

  /** Whether it is that variant; the triggers of the others do not count there. */
  default boolean isFor(Target target) {
    return on(target).scope().equals(scope());
  }

  /** See {@link CheckedRunbook#onAnyTarget}. */
  default Parameter onAnyTarget(Parameter parameter) {
    return source().map(checked -> checked.onAnyTarget(parameter)).orElse(parameter);
  }

  /** With its texts in every language; absent where it comes from no library. */
  default Optional<CheckedRunbook> source() {
    return Optional.empty();
  }

  /** The commit or bundle that it was loaded with, also where it is a shipped one behind them. */
  default Optional<String> origin() {
    return Optional.empty();
  }

  /** The folders that were loaded with it, by their digests. */
  default Map<String, PackedFolder> folders() {
    return Map.of();
  }

  /** The highest risk of its actions, as a word. */
  String risk();

  /** The rights that it needs in a cluster. */
  default ClusterRoles roles() {
    return ClusterRoles.of(List.of());
  }

  /**
   * Checked and complete parameters.
   *
   * @throws dev.tasuki.values.error.RunbookException {@code PARAMETER_INVALID} with all complaints
   */
  SortedMap<String, Object> parameters(SortedMap<String, Object> given);

  /** The values under the present names of their parameters; not checked. */
  default SortedMap<String, Object> renamed(SortedMap<String, Object> given) {
    return ParameterValues.renamed(definition().parameters(), given);
  }

  /**
   * What its triggers make of an alert, each by itself.
   *
   * @param otherwise asks those that take what starts nothing else, instead of the others
   */
  TriggerMatcher.Found match(String source, SortedMap<String, Object> alert, boolean otherwise);
}
