package dev.tasuki.runbook.testing;

import dev.tasuki.catalogue.kubernetes.workload.InspectWorkload;
import dev.tasuki.catalogue.kubernetes.workload.WorkloadHealth;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Lets answers of {@code kubernetes.workload} answer {@code kubernetes.workload-health}. In earlier
 * releases the block {@code workload-healthy} called the former, and teams' tests still answer it.
 */
public final class HealthAnswers {
  public static final String ACTION = WorkloadHealth.CONTRACT.name();
  public static final String EARLIER_ACTION = InspectWorkload.CONTRACT.name();

  private static final List<String> EARLIER_FIELDS =
      fields(InspectWorkload.Output.class).stream()
          .filter(field -> !fields(WorkloadHealth.Output.class).contains(field))
          .toList();

  private HealthAnswers() {}

  /** The answer without the fields that only the earlier action has. */
  public static SortedMap<String, Object> narrowed(Map<?, ?> answer) {
    SortedMap<String, Object> kept = new TreeMap<>();
    answer.forEach((field, value) -> kept.put(String.valueOf(field), value));
    kept.keySet().removeAll(EARLIER_FIELDS);
    return kept;
  }

  private static List<String> fields(Class<? extends Record> output) {
    return Arrays.stream(output.getRecordComponents()).map(RecordComponent::getName).toList();
  }
}
