package dev.tasuki.activities.script.run;

import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.script.output.ScriptRecorder;
import dev.tasuki.activities.script.secret.ScriptSecrets;
import dev.tasuki.activities.trust.RunnerAccess;
import dev.tasuki.catalogue.script.PreviewScript;
import dev.tasuki.catalogue.script.ReadScript;
import dev.tasuki.catalogue.script.RunScript;
import java.util.List;

/** What a worker needs to run scripts. */
public record ScriptServices(
    RunnerAccess access,
    ScriptPlaces places,
    ScriptSecrets secrets,
    ScriptRecorder recorder,
    ScriptFiles files,
    ScriptFolders folders) {
  /** The handlers of the actions that run a script. */
  public List<ActionHandler<?, ?>> handlers() {
    return handlers(ScriptSlots.WATCHERS);
  }

  /** Handlers that stay attached to this many scripts, and poll the others. */
  public List<ActionHandler<?, ?>> handlers(int watchers) {
    ScriptSlots slots = new ScriptSlots(watchers);
    return List.of(
        new ScriptHandler<>(PreviewScript.CONTRACT, this, slots),
        new ScriptHandler<>(ReadScript.CONTRACT, this, slots),
        new ScriptHandler<>(RunScript.CONTRACT, this, slots));
  }
}
