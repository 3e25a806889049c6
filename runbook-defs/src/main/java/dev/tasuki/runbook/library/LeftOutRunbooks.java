package dev.tasuki.runbook.library;

import dev.tasuki.catalogue.kubernetes.fixes.FixTable;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.runbook.definition.ChildMode;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.SourceText;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The runbooks that an installation needs, and that are not loaded. */
public final class LeftOutRunbooks {
  private LeftOutRunbooks() {}

  /** Explains an entry of {@link Library#unsound} to a user who asks for that runbook. */
  public static Text why(String id, Problem cause) {
    return Text.of(
            "runbook.unsound", id, cause.place().file() + ":" + cause.place().line(), cause.text())
        .then(cause.hintText());
  }

  /** The sorted ids of the shipped ones that it asks for, and that could not be loaded. */
  public static List<String> of(Library library, Optional<TasukiConfiguration> configuration) {
    return ShippedFiles.chosen(configuration, new Problems()).stream()
        .filter(id -> library.find(id).isEmpty())
        .sorted()
        .toList();
  }

  /**
   * The sorted ids of those that a loaded runbook can propose, and {@code shipped} does not list.
   */
  public static List<String> proposed(Library library) {
    return library.runbooks().values().stream()
        .flatMap(runbook -> Outline.of(runbook.definition()).placedSteps().stream())
        .flatMap(placed -> proposedBy(placed.step()))
        .filter(library.unlisted()::contains)
        .distinct()
        .sorted()
        .toList();
  }

  /**
   * Whether a runbook is certainly in {@link Library#unlisted}, for a process that has not loaded
   * the library. It is not certain if the team's own files, which may define the id, cannot be
   * read.
   *
   * @throws dev.tasuki.values.error.RunbookException {@code BUNDLE_REFUSED}
   */
  public static boolean isUnlisted(String id, TasukiConfiguration configuration) {
    if (!ShippedFiles.folders().containsKey(id)
        || configuration.branch().filter(it -> it.mayReplace().contains(id)).isPresent()
        || ShippedFiles.chosen(Optional.of(configuration), new Problems()).contains(id)) {
      return false;
    }
    Problems unread = new Problems();
    List<SourceText> own =
        configuration
            .bundle()
            .map(file -> BundleFile.read(file, configuration.keys().reviewing()).body().sources())
            .orElseGet(() -> RunbookFolders.read(configuration.runbooks(), unread));
    Pattern defines = Pattern.compile("runbook[\"']?:\\s*[\"']?" + id + "(?![-a-z0-9])");
    return !unread.hasErrors()
        && own.stream().noneMatch(file -> defines.matcher(file.content()).find());
  }

  private static Stream<String> proposedBy(Step step) {
    if (step instanceof Step.Run run) {
      return run.mode().filter(ChildMode.PROPOSE::equals).map(_ -> run.runbook().text()).stream();
    }
    if (!(step instanceof Step.Finish finish)) {
      return Stream.empty();
    }
    return finish.offer().isPresent()
        ? FixTable.runbooks().stream()
        : finish.next().map(Template::text).stream();
  }
}
