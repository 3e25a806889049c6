package dev.tasuki.activities.tests.layouts;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What the repositories say at one time.
 *
 * @param moves how often the files were moved
 * @param restyles how often the files were formatted anew
 * @param notes how often the documents were edited
 */
record Draft(Map<Slot, String> values, int moves, int restyles, int notes) {
  /** An absent value removes the slot. */
  Draft with(Slot slot, Optional<String> value) {
    Map<Slot, String> changed = new HashMap<>(values);
    changed.compute(slot, (_, _) -> value.orElse(null));
    return new Draft(changed, moves, restyles, notes);
  }

  Optional<String> get(Slot slot) {
    return Optional.ofNullable(values.get(slot));
  }

  /** The settings of a workload that stand at one place. */
  Map<Setting, String> at(String environment, Place place, String workload) {
    Map<Setting, String> found = new EnumMap<>(Setting.class);
    for (Setting setting : Setting.values()) {
      get(new Slot(environment, place, workload, setting))
          .ifPresent(value -> found.put(setting, value));
    }
    return found;
  }
}
