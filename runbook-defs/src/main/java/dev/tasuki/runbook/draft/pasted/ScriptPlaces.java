package dev.tasuki.runbook.draft.pasted;

import dev.tasuki.values.message.Text;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Where the commands run that become scripts.
 *
 * @param runner that the user named for all lines; likewise the host
 * @param runners the names of those that the user may use. They only resolve a line's prefix: in
 *     {@code on NAME:}, any other name is a host
 */
public record ScriptPlaces(Optional<String> runner, Optional<String> host, Set<String> runners) {
  record Place(String runner, Optional<String> host) {}

  public ScriptPlaces {
    runners = Set.copyOf(runners);
  }

  /** Empty if the user has named no runner for the line. */
  Optional<Place> of(PastedLine line) {
    if (line.on().isEmpty()) {
      return runner.map(name -> new Place(name, host));
    }
    String[] names = line.on().get().split("/", 2);
    if (names.length == 2) {
      return Optional.of(new Place(names[0], Optional.of(names[1])));
    }
    String name = names[0];
    if (runners.contains(name)) {
      return Optional.of(new Place(name, host.filter(_ -> runner.equals(Optional.of(name)))));
    }
    if (runner.isEmpty() && runners.size() != 1) {
      throw new RefusedLineException(line, Text.of("draft.pasted.whose-host", name, choice()));
    }
    return Optional.of(
        new Place(runner.orElseGet(() -> runners.iterator().next()), Optional.of(name)));
  }

  /** Says which runners there are to choose from. */
  Text choice() {
    return runners.isEmpty()
        ? Text.of("draft.pasted.no-runners")
        : Text.of("draft.pasted.runners", String.join(", ", new TreeSet<>(runners)));
  }
}
