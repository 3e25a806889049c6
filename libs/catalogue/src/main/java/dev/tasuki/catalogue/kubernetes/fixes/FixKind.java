package dev.tasuki.catalogue.kubernetes.fixes;

import dev.tasuki.catalogue.kubernetes.diagnosis.Cause;
import dev.tasuki.catalogue.kubernetes.diagnosis.Fix;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The kinds of fix, each with the proposal of a diagnosis that calls for it. */
public enum FixKind {
  ROLL_BACK(Fix.Action.ROLL_BACK),
  SET_FIELD(Fix.Action.SET_FIELD),
  RAISE_MEMORY(Fix.Action.RAISE_MEMORY),
  RAISE_CPU(Fix.Action.RAISE_CPU),
  RAISE_QUOTA(Fix.Action.RAISE_QUOTA),
  RESTART(Fix.Action.RESTART),
  UNCORDON(Fix.Action.UNCORDON),
  REMOVE_TAINT(Fix.Action.REMOVE_TAINT),
  GROW_VOLUME(Fix.Action.GROW_VOLUME),
  DELETE_POLICY(Fix.Action.DELETE),
  RERUN(Fix.Action.RERUN),
  BYPASS_WEBHOOK(Fix.Action.SET_FIELD),
  RESTART_WEBHOOK(Fix.Action.MANUAL, "unreachable"),
  PIN_IMAGE(Fix.Action.MANUAL, "still-running"),
  RESTORE_CONFIG(Fix.Action.MANUAL),
  CLEAR_EVICTED(Fix.Action.MANUAL),
  REPLACE_NODE(Fix.Action.MANUAL),
  RETIRE_NODE(Fix.Action.MANUAL),
  RELIEVE_NODE(Fix.Action.MANUAL);

  private final Fix.Action action;
  private final String reason;

  FixKind(Fix.Action action) {
    this(action, "");
  }

  FixKind(Fix.Action action, String reason) {
    this.action = action;
    this.reason = reason;
  }

  public boolean isProposedBy(Cause cause) {
    return action == cause.fix().action() && (reason.isEmpty() || reason.equals(cause.reason()));
  }

  /** The usual fix for an action such as {@code roll-back}, if its cause is not known. */
  public static Optional<FixKind> ofAction(String word) {
    return Stream.of(values())
        .filter(kind -> kind.action != Fix.Action.MANUAL)
        .filter(kind -> kind.action.name().toLowerCase(Locale.ROOT).replace('_', '-').equals(word))
        .findFirst();
  }
}
