package dev.tasuki.protocol.doctor;

import dev.tasuki.protocol.doctor.Diagnosis.Condition;
import java.util.List;

/** A health check of one dependency. It may block, since {@link Checkups} enforces a timeout. */
public interface Checkup {
  /** The key of tasuki.yml that it is about, such as {@code clusters.prod-a}. */
  String part();

  /** How bad it is when this part cannot be looked at. */
  default Condition unseen() {
    return Condition.DEGRADED;
  }

  /**
   * What it finds.
   *
   * @throws dev.tasuki.values.error.RunbookException when it cannot look; the message is told
   */
  List<Diagnosis> look();
}
