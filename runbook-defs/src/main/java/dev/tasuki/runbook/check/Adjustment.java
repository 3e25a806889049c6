package dev.tasuki.runbook.check;

import dev.tasuki.runbook.parse.FileKind;
import dev.tasuki.runbook.parse.Limits;
import dev.tasuki.runbook.parse.YamlFile;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Overrides applied to files before they are checked.
 *
 * @param runbook id of the runbook that {@code edit} rewrites
 * @param limits values by limit name, whichever file declares the limit
 */
public record Adjustment(String runbook, UnaryOperator<Mapping> edit, Map<String, Object> limits) {
  static final Adjustment NONE = new Adjustment("", UnaryOperator.identity(), Map.of());

  public Adjustment {
    limits = Map.copyOf(limits);
  }

  YamlFile applied(YamlFile file) {
    boolean meant =
        file.kind().equals(Optional.of(FileKind.RUNBOOK))
            && file.defines().equals(Optional.of(runbook));
    return meant ? file.with(edit.apply(file.mapping().orElseThrow())) : file;
  }

  /** Whether the file of this id is no longer as it was written. */
  boolean changes(String id, Limits all) {
    return id.equals(runbook)
        || all.of(id).stream().anyMatch(one -> limits.containsKey(one.name()));
  }
}
