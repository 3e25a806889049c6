package dev.tasuki.starter.library;

import com.google.common.base.Suppliers;
import com.google.common.collect.Maps;
import dev.tasuki.catalogue.permission.ClusterRoles;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.protocol.doctor.RunbooksCheckup;
import dev.tasuki.protocol.library.ReloadAnswer;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.library.RunbookFiles;
import dev.tasuki.runbook.parameter.ParameterValues;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.plan.HighestRisk;
import dev.tasuki.runbook.trigger.TriggerMatcher;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.yaml.PackedFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * An immutable snapshot of the loaded runbooks, unaffected by later reloads.
 *
 * @param files the team's own, from which they were loaded
 * @param leftOut the files skipped because of errors, with the reasons
 * @param unsound as {@link Library#unsound}
 * @param unlisted as {@link Library#unlisted}
 * @param unlistedFixes says which of those a loaded runbook can propose
 */
public record RunbookSnapshot(
    SortedMap<String, StartableRunbook> runbooks,
    RunbookFiles files,
    List<Diagnosis> leftOut,
    SortedMap<String, Problem> unsound,
    Set<String> unlisted,
    Optional<Diagnosis> unlistedFixes) {
  public RunbookSnapshot {
    runbooks = Collections.unmodifiableSortedMap(new TreeMap<>(runbooks));
    leftOut = List.copyOf(leftOut);
    unlisted = Set.copyOf(unlisted);
  }

  /**
   * The runbooks of a library.
   *
   * @param language of what many users read at one place: of the texts of runs that begin
   */
  public static RunbookSnapshot of(Library library, RunbookFiles files, Locale language) {
    SortedMap<String, StartableRunbook> runbooks = new TreeMap<>();
    Map<String, PackedFolder> folders = files.folders();
    library
        .runbooks()
        .forEach((id, runbook) -> {
          List<StartableRunbook> variants = new ArrayList<>();
          for (CheckedRunbook checked : runbook.variants()) {
            variants.add(
                new OfLibrary(
                    checked,
                    Suppliers.memoize(() -> checked.definition(language.getLanguage())),
                    Suppliers.memoize(() -> checked.pin(language.getLanguage())),
                    () -> List.copyOf(variants),
                    files.origin(),
                    folders));
          }
          runbooks.put(id, variants.getFirst());
        });
    return new RunbookSnapshot(
        runbooks,
        files,
        RunbooksCheckup.leftOut(library, Locale.ENGLISH),
        library.unsound(),
        library.unlisted(),
        RunbooksCheckup.unlistedFixes(library, Locale.ENGLISH));
  }

  /** With the earlier version of each runbook whose file is still there, but no longer loads. */
  RunbookSnapshot keepingBroken(RunbookSnapshot earlier) {
    if (leftOut.isEmpty()) {
      return this;
    }
    Set<String> sound =
        runbooks.values().stream().map(RunbookSnapshot::file).collect(Collectors.toSet());
    SortedMap<String, StartableRunbook> all = new TreeMap<>(runbooks);
    earlier.runbooks.forEach((id, runbook) -> {
      String file = file(runbook);
      if (Library.isShipped(file)) {
        all.putIfAbsent(id, runbook);
      } else if (!sound.contains(file) && Files.exists(Path.of(file))) {
        all.put(id, runbook);
      }
    });
    return new RunbookSnapshot(all, files, leftOut, unsound, unlisted, unlistedFixes);
  }

  ReloadAnswer changesSince(RunbookSnapshot earlier) {
    return new ReloadAnswer(
        ReloadAnswer.Changes.between(earlier.digests(), digests()),
        ReloadAnswer.Changes.between(earlier.files.texts(), files.texts()),
        files.origin());
  }

  private SortedMap<String, String> digests() {
    return Maps.transformValues(runbooks, runbook -> runbook.pin().digest());
  }

  private static String file(StartableRunbook runbook) {
    return runbook.source().orElseThrow().source().file();
  }

  /** Caches the translated and pinned forms, since each alert is matched against every runbook. */
  private record OfLibrary(
      CheckedRunbook checked,
      Supplier<RunbookDefinition> translated,
      Supplier<PinnedRunbook> pinned,
      Supplier<List<StartableRunbook>> all,
      Optional<String> origin,
      Map<String, PackedFolder> folders)
      implements StartableRunbook {
    @Override
    public RunbookDefinition definition() {
      return translated.get();
    }

    @Override
    public PinnedRunbook pin() {
      return pinned.get();
    }

    @Override
    public List<StartableRunbook> variants() {
      return all.get();
    }

    @Override
    public ClusterRoles roles() {
      return ClusterRoles.of(checked.calls());
    }

    @Override
    public Optional<CheckedRunbook> source() {
      return Optional.of(checked);
    }

    @Override
    public String risk() {
      return HighestRisk.of(pin()).word();
    }

    @Override
    public SortedMap<String, Object> parameters(SortedMap<String, Object> given) {
      return ParameterValues.check(definition(), given).valid();
    }

    @Override
    public TriggerMatcher.Found match(
        String source, SortedMap<String, Object> alert, boolean otherwise) {
      return TriggerMatcher.match(definition(), source, alert, otherwise);
    }
  }
}
