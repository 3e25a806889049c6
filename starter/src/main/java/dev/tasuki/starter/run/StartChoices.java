package dev.tasuki.starter.run;

import dev.tasuki.runs.start.Mode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where and how one user may start one runbook. Forms offer only these; each start is still
 * checked.
 *
 * @param targets names of clusters, accounts and rings; empty for a runbook that takes no target
 * @param modes each is allowed on at least one of them
 */
public record StartChoices(List<String> targets, List<Mode> modes) {
  public StartChoices {
    targets = List.copyOf(targets);
    modes = List.copyOf(modes);
  }

  public boolean any() {
    return !modes.isEmpty();
  }

  /** The mode that a form begins with: the wanted one if it is allowed, or else the mildest. */
  public String initialMode(Optional<String> wanted) {
    return Stream.concat(
            wanted.stream(), Stream.of(Mode.DRY_RUN, Mode.DIAGNOSE, Mode.EXECUTE).map(Mode::word))
        .filter(word -> modes.stream().anyMatch(mode -> mode.word().equals(word)))
        .findFirst()
        .orElse("");
  }
}
