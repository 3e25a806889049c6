package dev.tasuki.activities.trust;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.incidents.text.Bookkeeping;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.Map;

/**
 * Keeps the runs of a drill on the targets that are marked for drills. It judges each call by this
 * worker's configuration, whatever a scenario, a runbook or a starter has said.
 */
final class DrillLimits {
  private final TasukiConfiguration configuration;

  DrillLimits(TasukiConfiguration configuration) {
    this.configuration = configuration;
  }

  /**
   * Checks any call to a cluster or an account, including a read.
   *
   * @throws RunbookException {@code NOT_ALLOWED}
   */
  void checkPlace(StartRecord signed, String place) {
    if (isDrill(signed)) {
      configuration.incidents().checkForDrills(place);
    }
  }

  /**
   * Checks a change in a system, such as a silence. Notifications are part of a drill, and pass.
   *
   * @throws RunbookException {@code NOT_ALLOWED}; {@code TARGET_UNCONFIGURED} without a system
   */
  void checkSystem(StartRecord signed, String action, Target target, Map<String, Object> input) {
    if (!isDrill(signed)
        || (Bookkeeping.is(action) && !(Bookkeeping.changesSystem(action) && target.isPlace()))) {
      return;
    }
    checkPlace(signed, target.name());
    for (SystemKind kind : SystemKind.values()) {
      if (action.startsWith(kind.word() + ".")) {
        NamedSystem system =
            configuration
                .systems()
                .choose(String.valueOf(input.getOrDefault("system", "")), target, kind);
        if (system.targets().isEmpty()
            || !system.targets().stream().allMatch(configuration.incidents()::forDrills)) {
          throw new RunbookException(
              RunbookError.NOT_ALLOWED, Text.of("drill.shared-system", system.name()));
        }
      }
    }
  }

  private static boolean isDrill(StartRecord signed) {
    return signed.occasion().filter(Occasion::drill).isPresent();
  }
}
