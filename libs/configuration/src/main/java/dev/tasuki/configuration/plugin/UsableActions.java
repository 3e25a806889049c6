package dev.tasuki.configuration.plugin;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.catalogue.declared.ActionOrigin;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.catalogue.declared.UndoLinks;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the declared actions whose name is free and whose undo works, and says why it drops others.
 */
final class UsableActions {
  /** The engine's activities begin with this. Their suffixes have a slash, which no name has. */
  private static final String ENGINE = "tasuki";

  private final SortedMap<String, DeclaredAction> usable = new TreeMap<>();
  private final Map<String, Problem> dropped;
  private final List<Problem> problems;
  private final Place ofWorkflows;

  UsableActions(
      PluginFolder jars,
      List<Problem> ofSettings,
      List<DeclaredAction> workflows,
      Place ofWorkflows) {
    this.ofWorkflows = ofWorkflows;
    this.problems = new ArrayList<>(jars.problems());
    problems.addAll(ofSettings);
    this.dropped = new TreeMap<>(jars.unreadable());
    Stream.concat(jars.actions().stream(), workflows.stream())
        .collect(Collectors.groupingBy(DeclaredAction::name, TreeMap::new, Collectors.toList()))
        .forEach(this::admit);
    // An action that is dropped may be the undo of another.
    int before;
    do {
      before = usable.size();
      List.copyOf(usable.values()).forEach(this::linkUndo);
    } while (usable.size() < before);
    dropped.keySet().removeIf(name -> StandardCatalogue.get().find(name).isPresent());
  }

  List<DeclaredAction> all() {
    return List.copyOf(usable.values());
  }

  Catalogue.Refused refused(Optional<Path> folder) {
    return new Catalogue.Refused(problems, dropped, folder);
  }

  private void admit(String name, List<DeclaredAction> claims) {
    DeclaredAction action = claims.getFirst();
    // A version whose contract cannot be read claims its name too, or the older one would win.
    List<String> files =
        Stream.concat(
                claims.stream().map(this::place),
                Stream.ofNullable(dropped.get(name)).map(Problem::place))
            .map(Place::file)
            .toList();
    if (!DeclaredAction.isName(name)) {
      drop(action, Text.of("declared.no-name", name), Text.of("plugins.rename.hint"));
    } else if (StandardCatalogue.get().find(name).isPresent()) {
      drop(action, Text.of("plugins.name.shipped", name), Text.of("plugins.rename.hint"));
    } else if (List.of(ENGINE, OwnActions.FOLDER).contains(action.plugin())) {
      drop(
          action,
          Text.of("plugins.name.reserved", name, action.plugin()),
          Text.of("plugins.rename.hint"));
    } else if (files.size() > 1) {
      drop(
          action,
          Text.of("plugins.name.twice", name, String.join(", ", files)),
          files.stream().anyMatch(file -> file.contains(File.separator + "original-"))
              ? Text.of("plugins.name.original.hint")
              : Text.of("plugins.name.twice.hint"));
    } else {
      usable.put(name, action);
    }
  }

  /** An undo comes from the same file as its change, because an approval is bound to that jar. */
  private void linkUndo(DeclaredAction change) {
    if (!(change.inverse() instanceof Inverse.ByAction inverse)) {
      return;
    }
    DeclaredAction undo = usable.get(inverse.action());
    if (undo == null || !place(undo).equals(place(change))) {
      drop(
          change,
          Text.of("plugins.undo.missing", change.name(), inverse.action()),
          Text.of("plugins.undo.hint"));
      return;
    }
    UndoLinks.mismatch(change, undo)
        .ifPresentOrElse(
            why -> drop(change, why, Text.of("plugins.undo.hint")),
            () -> usable.put(change.name(), UndoLinks.link(change, undo)));
  }

  private void drop(DeclaredAction action, Text why, Text hint) {
    Problem problem =
        Problem.error(RunbookError.OWN_ACTION_INVALID, place(action), why).withHint(hint);
    usable.remove(action.name());
    dropped.put(action.name(), problem);
    problems.add(problem);
  }

  private Place place(DeclaredAction action) {
    return action.origin() instanceof ActionOrigin.PluginJar jar
        ? PluginFolder.place(jar.file())
        : ofWorkflows;
  }
}
