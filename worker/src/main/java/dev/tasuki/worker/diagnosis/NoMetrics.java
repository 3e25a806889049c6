package dev.tasuki.worker.diagnosis;

import dev.tasuki.values.message.Text;
import java.util.Optional;

/** Says why an answer has no metrics. Users who have chosen a source are not told to choose one. */
record NoMetrics(Optional<String> prometheus) {
  Text because(boolean readFailed) {
    if (prometheus.isEmpty()) {
      return readFailed ? Text.of("diagnose.metrics.unread") : Text.of("diagnose.metrics.none");
    }
    if (prometheus.get().equals("none")) {
      return Text.of("diagnose.metrics.off");
    }
    return readFailed
        ? Text.of("diagnose.metrics.unread-there")
        : Text.of("diagnose.metrics.none-there");
  }
}
