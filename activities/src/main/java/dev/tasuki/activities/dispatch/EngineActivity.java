package dev.tasuki.activities.dispatch;

/**
 * An activity that is no action of the catalogue: one of those named in {@link
 * dev.tasuki.protocol.activity.ActivityNames}.
 */
public interface EngineActivity<I extends Record, O extends Record> {
  String name();

  Class<I> input();

  O run(I input);
}
