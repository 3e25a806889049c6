package dev.tasuki.activities.plugin;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What an attempt leaves for its probe and its repeat. The fence's heartbeat stores it before the
 * change is applied.
 *
 * @param token tells it from the note of an earlier attempt group
 * @param input a digest of the inputs
 * @param plugin the plug-in that made the attempt
 * @param settings the digest of its settings, if it had any
 * @param before the facts from before the change
 * @param returned whether {@code apply} has returned
 */
record ChangeNote(
    String token,
    String input,
    String plugin,
    Optional<String> settings,
    Map<String, Object> before,
    boolean returned) {
  private static final String KEY = "change";

  static ChangeNote of(SdkAction action, ActionCall call, Map<String, Object> before) {
    return new ChangeNote(
        call.token(),
        Json.digest(call.input()),
        action.declared().plugin(),
        action.settingsDigest(),
        before,
        false);
  }

  /**
   * An idempotent change can be approved anew while its outcome is unknown, as after a new jar.
   * That changes its token, but its undo still needs the old values.
   */
  static Optional<ChangeNote> ofLostAttempt(ActionCall call, Repeat repeat) {
    return call.hint()
        .map(hint -> hint.get(KEY))
        .map(note -> Json.convert(note, ChangeNote.class))
        .filter(note ->
            call.made(note.token)
                || (repeat == Repeat.SAFE && note.input.equals(Json.digest(call.input()))));
  }

  /** Other settings may point to another system, which knows nothing of the lost attempt. */
  void requireSameSettings(SdkAction action) {
    if (action.declared().plugin().equals(plugin) && !action.settingsDigest().equals(settings)) {
      throw new RunbookException(
          RunbookError.CONTRACT_UNMET, Text.of("plugin-code.other-settings", plugin));
    }
  }

  ChangeNote afterReturn() {
    return new ChangeNote(token, input, plugin, settings, before, true);
  }

  void writeTo(Attempt attempt) {
    Map<String, Object> progress = new TreeMap<>(attempt.lastProgress());
    progress.put(KEY, this);
    attempt.progress(progress);
  }
}
