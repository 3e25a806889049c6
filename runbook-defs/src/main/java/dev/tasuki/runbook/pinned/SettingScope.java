package dev.tasuki.runbook.pinned;

import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.runs.start.Target;
import java.util.List;

/**
 * The targets that a setting holds for.
 *
 * @param kind {@code all}, {@code environment} or {@code target}
 * @param name of the environment or target; empty for all
 */
public record SettingScope(String kind, String name) {
  public static final SettingScope ALL = new SettingScope("all", "");

  public static SettingScope environment(String name) {
    return new SettingScope("environment", name);
  }

  public static SettingScope target(String name) {
    return new SettingScope("target", name);
  }

  /** Those that hold for a runbook of this kind on this target, the narrowest first. */
  public static List<SettingScope> around(TargetKind kind, Target target) {
    // A runbook for accounts that is run from a cluster works on that cluster's account.
    String name =
        kind == TargetKind.ACCOUNT && target.kind().equals("cluster")
            ? target.account()
            : target.name();
    return List.of(target(name), environment(target.environment()), ALL);
  }
}
