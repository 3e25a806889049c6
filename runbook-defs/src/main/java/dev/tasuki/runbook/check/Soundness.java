package dev.tasuki.runbook.check;

import dev.tasuki.runbook.check.FilesChecker.Judged;
import dev.tasuki.runbook.link.Linked;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds the files that are unusable because they or their dependencies have errors. */
final class Soundness {
  private final SortedMap<Linked.Use, Judged> files = new TreeMap<>();

  Soundness(List<Judged> judged) {
    judged.stream()
        .filter(file -> !file.linked().hidden())
        .forEach(file -> files.put(file.linked().asUse(), file));
  }

  /**
   * These files, by what others name them, each with the error that is the cause.
   *
   * @param problems takes one problem for each place that names a file with errors
   */
  SortedMap<Linked.Use, Problem> unsound(Problems problems) {
    SortedMap<Linked.Use, Problem> unsound = new TreeMap<>();
    files.forEach((use, file) -> file.firstError().ifPresent(error -> unsound.put(use, error)));
    boolean grew = true;
    while (grew) {
      SortedMap<Linked.Use, Problem> more = new TreeMap<>();
      files.forEach((own, file) -> {
        if (!unsound.containsKey(own)) {
          SortedSet<String> told = new TreeSet<>();
          for (Linked.Use use : file.linked().uses()) {
            if (unsound.containsKey(use)) {
              Place place = Uses.place(file.linked(), use);
              more.putIfAbsent(own, unsound.get(use));
              if (told.add(place.line() + ":" + place.column())) {
                problems.add(problem(place, use));
              }
            }
          }
        }
      });
      unsound.putAll(more);
      grew = !more.isEmpty();
    }
    return unsound;
  }

  private Problem problem(Place place, Linked.Use use) {
    Judged other = files.get(use);
    return Problem.error(
            RunbookError.FILE_NOT_SOUND,
            place,
            other == null
                ? Text.of("link.has-errors", use.kind().text(), use.id())
                : Text.of(
                    "link.file-has-errors", use.kind().text(), use.id(), other.source().file()))
        .withHint(Text.of("link.file-has-errors.hint"));
  }
}
