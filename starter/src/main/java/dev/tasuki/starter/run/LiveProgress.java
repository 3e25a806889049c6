package dev.tasuki.starter.run;

import dev.tasuki.protocol.activity.LiveLine;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.StepView;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.temporal.api.workflow.v1.PendingActivityInfo;
import io.temporal.common.converter.DataConverter;
import io.temporal.common.converter.DataConverterException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What an attempt that is under way last said of itself, such as the budget it waits for: while it
 * runs only Temporal knows it.
 */
final class LiveProgress {
  private static final int LONGEST = 300;

  private LiveProgress() {}

  /** The view, with that line on the step that runs; as it was if no attempt has said anything. */
  static RunView in(RunView view, List<PendingActivityInfo> pending, DataConverter data) {
    List<StepView> steps = new ArrayList<>(view.steps());
    Text now = view.progress().nowText();
    for (PendingActivityInfo activity : pending) {
      Optional<Text> line = line(activity, data);
      for (int i = 0; line.isPresent() && i < steps.size(); i++) {
        StepView step = steps.get(i);
        if (step.state() == StepState.RUNNING
            && step.action().equals(activity.getActivityType().getName())) {
          steps.set(i, step.withDetail(line.get()));
          now = Text.join(": ", step.title(), line.get());
        }
      }
    }
    return view.withProgress(now, steps);
  }

  private static Optional<Text> line(PendingActivityInfo activity, DataConverter data) {
    if (!activity.hasHeartbeatDetails()) {
      return Optional.empty();
    }
    try {
      Map<?, ?> details =
          data.fromPayloads(0, Optional.of(activity.getHeartbeatDetails()), Map.class, Map.class);
      return LiveLine.in(details).map(line -> Bounded.line(line, LONGEST));
    } catch (DataConverterException | RunbookException e) {
      // Some other kind of activity, or more than a line: what it says of itself is not for users.
      return Optional.empty();
    }
  }
}
