package dev.tasuki.runbook.customise;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.customise.FixSetting;
import dev.tasuki.configuration.customise.RunbookSettings;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.check.FilesChecker;
import dev.tasuki.runbook.parse.FileKind;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.problem.Severity;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The runbooks with the settings of tasuki.yml.
 *
 * @param runbooks without those whose settings have errors, and those that run them: a runbook
 *     never runs with other values than its team has set
 * @param problems by the id under {@code runbook-settings}
 */
public record Customised(
    SortedMap<String, CheckedRunbook> runbooks, SortedMap<String, List<Problem>> problems) {
  public Customised {
    runbooks = Collections.unmodifiableSortedMap(new TreeMap<>(runbooks));
    problems = Collections.unmodifiableSortedMap(new TreeMap<>(problems));
  }

  /** The ids of the runbooks and blocks that the settings name, whose files have to be loaded. */
  public static List<String> named(Optional<TasukiConfiguration> configuration) {
    Stream<Scalar> offered =
        configuration.stream().flatMap(known -> known.fixes().stream()).map(FixSetting::runbook);
    Stream<Scalar> customised =
        configuration.stream()
            .flatMap(known -> known.runbookSettings().stream())
            .flatMap(one ->
                Stream.concat(
                    Stream.of(one.runbook()),
                    one.steps().stream().map(RunbookSettings.OwnStep::block)));
    return Stream.concat(customised, offered).map(Scalar::text).toList();
  }

  /**
   * Applies the settings.
   *
   * @param shipped ids of the shipped runbooks, loaded or not, for hints
   */
  public static Customised of(
      FilesChecker.Checked plain,
      Optional<TasukiConfiguration> configuration,
      Collection<String> shipped) {
    if (named(configuration).isEmpty()) {
      return new Customised(plain.runbooks(), new TreeMap<>());
    }
    NeededFiles files = new NeededFiles(plain.files());
    SortedMap<String, List<CheckedRunbook>> variants = new TreeMap<>();
    plain.runbooks().forEach((id, runbook) -> variants.put(id, List.of(runbook)));
    SortedMap<String, List<Problem>> found = new TreeMap<>();
    Set<String> failed = new HashSet<>();
    for (RunbookSettings settings : configuration.orElseThrow().runbookSettings()) {
      String id = settings.runbook().text();
      Problems problems = new Problems();
      CheckedRunbook runbook = plain.runbooks().get(id);
      if (runbook != null) {
        variants.put(
            id,
            new RunbookVariants(settings, plain, files, configuration.get(), problems).of(runbook));
      } else if (files.ids(FileKind.RUNBOOK).contains(id)) {
        problems.add(
            unchecked(settings.runbook(), files.runbook(id).place().file(), plain.problems()));
      } else {
        problems.add(unknown(settings.runbook(), files, shipped));
      }
      if (problems.hasErrors()) {
        variants.remove(id);
        failed.add(id);
      }
      found.put(id, problems.sorted());
    }
    SortedMap<String, CheckedRunbook> runbooks = joined(variants);
    runbooks
        .values()
        .removeIf(one ->
            !failed.isEmpty() && !Collections.disjoint(one.pin().runbooks().keySet(), failed));
    return new Customised(runbooks, found);
  }

  /** Links each variant to the variants of its own runbook and of its child runbooks. */
  private static SortedMap<String, CheckedRunbook> joined(
      SortedMap<String, List<CheckedRunbook>> variants) {
    Map<String, List<CheckedRunbook>> all = new HashMap<>();
    SortedMap<String, CheckedRunbook> first = new TreeMap<>();
    variants.forEach((id, some) -> {
      List<CheckedRunbook> joined =
          some.stream().map(one -> one.among(other -> all.getOrDefault(other, List.of()))).toList();
      all.put(id, joined);
      first.put(id, joined.getFirst());
    });
    return first;
  }

  /**
   * Warns that the settings were not checked. Otherwise, {@code check} would pass them silently.
   */
  private static Problem unchecked(Scalar id, String file, List<Problem> plain) {
    Problem problem =
        Problem.warning(
            RunbookError.FILE_NOT_SOUND, id.place(), Text.of("settings.unchecked", id.text()));
    return plain.stream()
        .filter(one -> one.severity() == Severity.ERROR && one.place().file().equals(file))
        .findFirst()
        .map(first -> problem.withHint(first.text()))
        .orElse(problem);
  }

  private static Problem unknown(Scalar id, NeededFiles files, Collection<String> shipped) {
    SortedSet<String> known = files.ids(FileKind.RUNBOOK);
    known.addAll(shipped);
    boolean part =
        files.ids(FileKind.GUARD).contains(id.text())
            || files.ids(FileKind.BLOCK).contains(id.text());
    return Problem.error(
            RunbookError.RUNBOOK_UNKNOWN,
            id.place(),
            Text.of("settings.runbook-unknown", id.text()))
        .withHint(
            part
                ? Text.of("settings.of-part.hint")
                : NearestName.of(id.text(), known)
                    .map(NearestName::proposal)
                    .orElse(Text.of("shipped.unknown.hint")));
  }

  public List<Problem> allProblems() {
    return problems.values().stream().flatMap(List::stream).toList();
  }
}
