package dev.tasuki.starter.alert.source;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * The alerts of one post.
 *
 * @param unreadable why alerts of it could not be read, one text for each
 * @param leftOut by the sender, or since they are more than {@value #MOST}
 */
public record AlertBatch(List<Alert> alerts, List<Text> unreadable, int leftOut) {
  static final int MOST = 10_000;

  public AlertBatch {
    alerts = List.copyOf(alerts);
    unreadable = List.copyOf(unreadable);
  }

  static AlertBatch of(AlertBuilder alert) {
    return new AlertBatch(List.of(alert.build()), List.of(), 0);
  }

  /** Collects alerts. An unreadable alert does not discard the others. */
  static final class Gathering {
    private final List<Alert> alerts = new ArrayList<>();
    private final List<Text> unreadable = new ArrayList<>();
    private int beyond;

    void add(Supplier<AlertBuilder> alert) {
      if (alerts.size() + unreadable.size() == MOST) {
        beyond++;
        return;
      }
      try {
        alerts.add(alert.get().build());
      } catch (RunbookException e) {
        unreadable.add(e.text());
      }
    }

    /** Throws {@code USAGE_WRONG} if there were alerts and none could be read. */
    AlertBatch done(int leftOutBySender) {
      if (alerts.isEmpty() && !unreadable.isEmpty()) {
        throw new RunbookException(RunbookError.USAGE_WRONG, unreadable.getFirst());
      }
      return new AlertBatch(alerts, unreadable, beyond + Math.clamp(leftOutBySender, 0, 1_000_000));
    }
  }
}
