package dev.tasuki.activities.recipient;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.catalogue.systems.DoTask.Input;
import dev.tasuki.catalogue.systems.DoTask.Output;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;

/** Previews a manual task. The workflow assigns the task itself, without this handler. */
public final class TaskHandler implements PreparingHandler<Input, Output> {
  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    Text who =
        input.who().stream()
            .map(Text::literal)
            .reduce((some, next) -> Text.of("task.or", some, next))
            .orElse(Text.EMPTY);
    return Prepared.change(
        Map.of(),
        List.of(Text.of("task.asks", who)),
        () -> {
          throw new IllegalStateException(
              "a run assigns manual tasks itself, without this handler");
        });
  }
}
