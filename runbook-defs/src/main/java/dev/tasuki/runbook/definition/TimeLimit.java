package dev.tasuki.runbook.definition;

import dev.tasuki.values.json.LeavesOutEmpty;
import java.util.Optional;

/**
 * How long the changes under a gate stay, before the run undoes them.
 *
 * @param upTo the longest time with all extensions; twice the length if it is absent
 * @param unchecked why the undo steps that cannot be compared may run without that
 */
@LeavesOutEmpty
public record TimeLimit(Template length, Optional<Template> upTo, Optional<String> unchecked) {}
