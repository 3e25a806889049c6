package dev.tasuki.catalogue.argocd;

import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.catalogue.Timing;
import java.time.Duration;
import java.util.List;

/** What the contracts on Applications have in common. */
final class Applications {

  /** A Git revision, a Helm chart's version, or nothing. */
  static final String REVISION = "([A-Za-z0-9*~^<>=][-A-Za-z0-9_./+*~^<>=]{0,127})?";

  /**
   * Longer than an operation may be waited for, so that the handler is the one that gives up:
   * {@link SyncApplication.Input#within}, {@link RollBackApplication.Input#within}.
   */
  static final Timing OF_AN_OPERATION =
      Timing.ofChange(TargetKind.CLUSTER).lasting(Duration.ofMinutes(75), Duration.ofMinutes(90));

  static final List<Permission> PERMISSIONS =
      List.of(new Permission.Rbac("argoproj.io", "applications", List.of("get", "patch")));

  private Applications() {}
}
