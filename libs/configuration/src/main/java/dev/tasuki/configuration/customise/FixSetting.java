package dev.tasuki.configuration.customise;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.catalogue.kubernetes.fixes.TeamRow;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A row of {@code fixes} as it is written. Whether it fits its runbook is checked when the runbooks
 * are loaded.
 *
 * @param namespaces empty for all
 */
public record FixSetting(
    List<CauseKind> causes,
    List<String> namespaces,
    Scalar runbook,
    SortedMap<String, Scalar> with) {
  public static final String KEY = "fixes";

  public TeamRow row() {
    SortedMap<String, String> parameters = new TreeMap<>();
    with.forEach((name, value) -> parameters.put(name, value.text()));
    return new TeamRow(causes, namespaces, runbook.text(), parameters);
  }
}
