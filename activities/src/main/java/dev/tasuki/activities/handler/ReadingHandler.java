package dev.tasuki.activities.handler;

import dev.tasuki.protocol.activity.Look;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.TreeMap;

/** A handler that changes nothing. */
public non-sealed interface ReadingHandler<I extends Record, O> extends ActionHandler<I, O> {

  O read(I input, Attempt attempt);

  @Override
  default Outcome<O> act(I input, Attempt attempt) {
    return new Outcome<>(read(input, attempt), false);
  }

  @Override
  default Look look(I input, Attempt attempt) {
    return Look.of(new TreeMap<>(), List.of(Text.of("effect.reads-only")), contract().dryRun());
  }
}
