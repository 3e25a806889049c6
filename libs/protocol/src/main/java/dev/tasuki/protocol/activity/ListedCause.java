package dev.tasuki.protocol.activity;

import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.type.ValueType;
import java.util.List;
import java.util.Optional;

/**
 * What a run learns of each cause that {@code kubernetes.diagnose} lists, whatever its runbook
 * keeps. A cause that an earlier release has stored is not confirmed.
 */
public record ListedCause(String object, boolean related, boolean confirmed) {
  /** Absent if a worker of an earlier release has reduced the answer. */
  public static Optional<List<ListedCause>> in(ActionAnswer diagnosis) {
    return Optional.ofNullable(diagnosis.output().get(diagnosis.kept() ? Keeping.CAUSES : "causes"))
        .map(causes -> List.of(Json.convert(causes, ListedCause[].class)));
  }

  static boolean isDiagnosis(ValueType output) {
    return output instanceof ValueType.Structure structure
        && structure.name().equals(Diagnose.Output.class.getAnnotation(TypeName.class).value());
  }
}
