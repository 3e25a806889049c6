package dev.tasuki.protocol.api;

import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.time.Instant;

/**
 * One entry of {@code GET /api/v1/temporary}: something that is paused, pinned or bypassed, and the
 * open run that is there to end it.
 *
 * @param what the runbook's {@code temporary}, in the language of the run
 * @param since when the run was started
 * @param owner the group that owns the target, or else the runbook
 * @param requester who asked for the run, or for the run that started it
 * @param nowText what the run does or waits for
 */
public record TemporaryMeasure(
    String what,
    String target,
    Instant since,
    String owner,
    String requester,
    String run,
    String runbook,
    String state,
    @WithEnglish("now") Text nowText) {}
