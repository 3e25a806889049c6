package dev.tasuki.activities.dispatch;

import java.util.function.Function;

/** An internal activity of the engine; see {@link dev.tasuki.protocol.activity.ActivityNames}. */
public interface EngineActivity<I extends Record, O extends Record> {
  String name();

  Class<I> input();

  O run(I input);

  static <I extends Record, O extends Record> EngineActivity<I, O> of(
      String name, Class<I> input, Function<I, O> work) {
    return new EngineActivity<>() {
      @Override
      public String name() {
        return name;
      }

      @Override
      public Class<I> input() {
        return input;
      }

      @Override
      public O run(I given) {
        return work.apply(given);
      }
    };
  }
}
