package dev.tasuki.activities.plugin;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.declared.DeclaredInput;
import dev.tasuki.sdk.Read;
import java.util.Optional;

/** Runs a {@link Read}. */
record SdkReadHandler(SdkAction action, Read<Record, Record> code)
    implements ReadingHandler<DeclaredInput, Object> {
  @Override
  public ActionContract<DeclaredInput, Object> contract() {
    return action.declared().contract();
  }

  @Override
  public Optional<String> settingsDigest() {
    return action.settingsDigest();
  }

  @Override
  public Object read(DeclaredInput input, Attempt attempt) {
    // A read gets a note only if it is the runbook's own probe of a lost change.
    ChangeNote.ofLostAttempt(attempt.call(), Repeat.PROBE)
        .ifPresent(note -> note.requireSameSettings(action));
    ActionContext context = action.context(CallGuard.reading(attempt), Optional.empty());
    return action.call(input, context, given -> action.output(code.read(given, context), context));
  }
}
