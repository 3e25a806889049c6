package dev.tasuki.cli.run;

import dev.tasuki.protocol.api.CommandRequest;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.parts.HeldStep;
import java.util.List;
import picocli.CommandLine.Command;

@Command(
    name = "close",
    description = "Ends a held run that is no longer needed, and undoes nothing.")
public final class CloseCommand extends HeldStepCommand {
  @Override
  WayOn wayOn() {
    return WayOn.CLOSE;
  }

  /** It is about the whole run, so any held step will do. */
  @Override
  CommandRequest request(RunPage page) {
    List<HeldStep> all = page.view().open().held();
    HeldStep held = step == null && !all.isEmpty() ? all.getFirst() : held(page);
    return request(held.path(), held.revision(), "");
  }
}
