package dev.tasuki.runs.view.parts;

import java.time.Instant;
import java.util.Optional;

/**
 * A lock that the run has or wants.
 *
 * @param held false while it waits
 * @param owner path of the step that names it; empty for the whole body
 * @param holder id of the run that has it: of another one where this run waits, or shares the lock
 *     of a run that waits for it
 * @param place in the queue, from 1, as last heard; 0 if it does not wait, or has not heard
 */
public record RunLock(
    String key, boolean held, String owner, Instant since, Optional<String> holder, int place) {}
