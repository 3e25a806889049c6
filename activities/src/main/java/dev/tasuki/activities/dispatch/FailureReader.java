package dev.tasuki.activities.dispatch;

import java.util.Optional;

/** Classifies the exceptions of one system's client, and returns empty for all others. */
public interface FailureReader {
  Optional<TargetFailure> read(Throwable thrown);
}
