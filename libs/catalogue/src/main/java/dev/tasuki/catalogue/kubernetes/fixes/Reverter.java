package dev.tasuki.catalogue.kubernetes.fixes;

import dev.tasuki.catalogue.gitops.TraceFault;

/** Whether a controller would revert a change of an object, and what can be done about that. */
public enum Reverter {
  /** Nothing manages the object, or only Helm, which reverts a change at its next upgrade. */
  NONE,
  /** Argo CD or Flux deploys it, and a commit can fix it. */
  GIT,
  /** Argo CD or Flux deploys it, and Git was not read. */
  GIT_UNREAD,
  /** Argo CD deploys it, and Git no longer has the fault. */
  GIT_CORRECTED,
  /** Argo CD deploys it, and a pause of auto-sync would hold. */
  PAUSABLE,
  /** As {@link #PAUSABLE}, and the sync before the fault is known. */
  PAUSABLE_WITH_GOOD_SYNC,
  /** It has a controller, which does not revert a change at once. */
  IDLE,
  /** Its controller would revert a change, and Tasuki cannot prevent that. */
  OTHER;

  /** Judges by {@code managedBy.tool} alone. */
  public static Reverter of(String tool) {
    return switch (tool) {
      case "argocd", "flux" -> GIT_UNREAD;
      case "controller" -> OTHER;
      default -> NONE;
    };
  }

  static Reverter of(TraceFault.Output trace) {
    return switch (trace.way()) {
      case "git" -> GIT;
      case "corrected" -> trace.deployer().kind().equals("Application") ? GIT_CORRECTED : OTHER;
      case "pause" -> trace.deployer().goodSync() < 0 ? PAUSABLE : PAUSABLE_WITH_GOOD_SYNC;
      case "direct" -> IDLE;
      default -> OTHER;
    };
  }
}
