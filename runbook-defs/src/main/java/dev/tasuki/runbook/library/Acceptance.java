package dev.tasuki.runbook.library;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.runbook.parse.FileKind;
import dev.tasuki.runbook.parse.YamlFile;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.problem.Severity;
import dev.tasuki.values.yaml.SourceText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Whether a set of files loads as a whole, which a starter requires before it takes any of them.
 *
 * @param errors why it takes none
 */
public record Acceptance(Library library, List<Problem> errors) {
  public Acceptance {
    errors = List.copyOf(errors);
  }

  public static Acceptance of(RunbookFiles files, TasukiConfiguration configuration) {
    return of(Library.load(files, configuration), files, configuration);
  }

  /** The same for files that are loaded already. */
  public static Acceptance of(
      Library library, RunbookFiles files, TasukiConfiguration configuration) {
    Set<String> names = files.sources().stream().map(SourceText::file).collect(Collectors.toSet());
    Problems errors = new Problems();
    errors.addAll(files.problems());
    errors.addAll(forbiddenReplacements(files, configuration));
    errors.addAll(
        library.problems().stream().filter(it -> names.contains(it.place().file())).toList());
    // A runbook that no longer fits its settings would be left out.
    for (SourceText source :
        library.problemsOfSettings().isEmpty() ? List.<SourceText>of() : files.sources()) {
      YamlFile.read(source)
          .defines()
          .map(id -> library.problemsOfSettings().get(id))
          .ifPresent(errors::addAll);
    }
    return new Acceptance(
        library, errors.sorted().stream().filter(it -> it.severity() == Severity.ERROR).toList());
  }

  public boolean accepted() {
    return errors.isEmpty();
  }

  /**
   * The files of a followed branch that replace or translate a shipped runbook, block or guard
   * without the operator's permission. Rules of the policy, and of runners, trust those ids.
   */
  public static List<Problem> forbiddenReplacements(
      RunbookFiles files, TasukiConfiguration configuration) {
    if (configuration.branch().isEmpty()) {
      return List.of();
    }
    List<String> permitted = configuration.branch().get().mayReplace();
    List<Problem> found = new ArrayList<>();
    for (SourceText source : files.sources()) {
      YamlFile file = YamlFile.read(source);
      Optional<String> id =
          file.is(FileKind.SKELETON) ? file.head() : file.defines().or(file::translates);
      if (id.flatMap(ShippedFiles::definition).isPresent() && !permitted.contains(id.get())) {
        found.add(
            Problem.error(
                    RunbookError.NAME_REPEATED,
                    Place.ofFile(source.file()),
                    Text.of("branch.replaces", id.get()))
                .withHint(Text.of("branch.replaces.hint")));
      }
    }
    return List.copyOf(found);
  }
}
