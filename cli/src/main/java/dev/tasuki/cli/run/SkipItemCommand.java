package dev.tasuki.cli.run;

import dev.tasuki.protocol.api.CommandRequest;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.HeldStep;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;

@Command(
    name = "skip-item",
    description = {
      "Skips a loop item that has failed or is waiting for its turn, and continues the run.",
      "It says which of the item's changes have already run."
    })
public final class SkipItemCommand extends HeldStepCommand {
  @Override
  WayOn wayOn() {
    return WayOn.SKIP_ITEM;
  }

  @Override
  CommandRequest request(RunPage page) {
    String named = Objects.requireNonNullElse(step, "");
    RunView run = page.view();
    List<HeldStep> held = inItem(run, named);
    if (!held.isEmpty()) {
      return request(held.getFirst().path(), held.getFirst().revision(), "");
    }
    return run.waitingItem(named)
        .map(item -> request(item.path(), 0, ""))
        .orElseGet(() -> super.request(page));
  }
}
