package dev.tasuki.people;

import dev.tasuki.activity.Attempt;
import dev.tasuki.activity.Prepared;
import dev.tasuki.activity.PreparingHand;
import dev.tasuki.catalogue.people.DoTask.Input;
import dev.tasuki.catalogue.people.DoTask.Output;
import java.util.List;
import java.util.Map;

/** Says what a task would ask; the run itself asks it. */
public final class TaskHand implements PreparingHand<Input, Output> {
  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    return Prepared.change(
        Map.of(),
        List.of("asks " + String.join(" or ", input.who()) + " to do it by hand"),
        () -> {
          throw new IllegalStateException("a run asks people itself to do their tasks");
        });
  }
}
