package dev.tasuki.catalogue.kubernetes.fixes;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import java.util.List;
import java.util.Map;

/**
 * A row that a team has added under {@code fixes} in tasuki.yml.
 *
 * @param namespaces empty for all
 * @param parameters their values may hold {@link FixPlaceholders}
 */
public record TeamRow(
    List<CauseKind> causes,
    List<String> namespaces,
    String runbook,
    Map<String, String> parameters) {
  boolean matches(CauseKind cause, String namespace) {
    return causes.contains(cause) && (namespaces.isEmpty() || namespaces.contains(namespace));
  }
}
