package dev.tasuki.protocol.doctor;

import dev.tasuki.protocol.doctor.Diagnosis.Condition;
import java.util.List;

/** A part that is not looked at, and why. */
public record LeftOut(String part, String why) implements Checkup {
  @Override
  public Condition unseen() {
    return Condition.LEFT_OUT;
  }

  @Override
  public List<Diagnosis> look() {
    return List.of(Diagnosis.leftOut(part, why));
  }
}
