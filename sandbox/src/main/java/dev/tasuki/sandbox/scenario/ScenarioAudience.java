package dev.tasuki.sandbox.scenario;

import dev.tasuki.protocol.api.RunPage;

/** Observes a running scenario, and decides when its gates are approved. */
public interface ScenarioAudience {
  /** Something has happened; the key is one of the demo's messages. */
  void tell(String key, Object... arguments);

  /** A run as it is now. */
  default void show(RunPage page) {}

  /** Whether a person takes part, so that the scenario waits at gates and held steps. */
  default boolean attends() {
    return false;
  }

  /** The words of {@code finding} are looked for only in English. */
  default boolean readsEnglish() {
    return true;
  }

  /** Whether the open gate is to be approved now. */
  default boolean approves() {
    return true;
  }
}
