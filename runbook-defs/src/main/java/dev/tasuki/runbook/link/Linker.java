package dev.tasuki.runbook.link;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.runbook.definition.GuardUse;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.parse.EachFile;
import dev.tasuki.runbook.parse.FileKind;
import dev.tasuki.runbook.parse.ParsedRunbook;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Brings files together. Thread-safe once made. */
public final class Linker {
  private final Directory directory;
  private final Catalogue catalogue;
  private final Roles roles;

  private final IdentityHashMap<ParsedRunbook, Copied> copied = new IdentityHashMap<>();

  private record Copied(ParsedRunbook parsed, SortedSet<Linked.Use> blocks, Problems problems) {}

  private Linker(Directory directory, Catalogue catalogue, Roles roles) {
    this.directory = directory;
    this.catalogue = catalogue;
    this.roles = roles;
  }

  /**
   * A linker of these files: it copies all blocks.
   *
   * @param layers the paths that were given, the configured folders, the shipped library
   * @param catalogue says which inputs are text
   * @param roles whom the files ask
   * @param problems takes ids that stand in two files of a layer
   */
  public static Linker of(
      List<List<ParsedRunbook>> layers, Catalogue catalogue, Roles roles, Problems problems) {
    Linker linker = new Linker(Directory.of(layers, problems), catalogue, roles);
    List<ParsedRunbook> files = layers.stream().flatMap(List::stream).toList();
    List<Copied> copies = EachFile.map(files, linker::copyBlocks);
    for (int i = 0; i < files.size(); i++) {
      linker.copied.put(files.get(i), copies.get(i));
    }
    return linker;
  }

  private Copied copyBlocks(ParsedRunbook file) {
    Problems problems = new Problems();
    BlockCopies copies = new BlockCopies(file, directory, catalogue, problems);
    ParsedRunbook parsed =
        RolesFilled.of(TypedInputs.of(copies.copy(), catalogue, directory), roles);
    return new Copied(
        DefaultLock.added(FolderGiven.of(parsed, problems), catalogue), copies.blocks(), problems);
  }

  public Directory directory() {
    return directory;
  }

  /**
   * Resolves a file's dependencies.
   *
   * @param problems receives references to undefined runbooks and guards, and recursive blocks
   */
  public Linked link(ParsedRunbook file, Problems problems) {
    Copied own = copied(file);
    problems.addAll(own.problems().sorted());
    NavigableSet<Linked.Use> uses = new TreeSet<>(own.blocks());
    NavigableMap<String, ParsedRunbook> guards = new TreeMap<>();
    NavigableMap<String, ParsedRunbook> runbooks = new TreeMap<>();
    Names names = new Names(own.parsed(), Optional.of(problems));
    Deque<Linked.Use> open = new ArrayDeque<>(names.all());
    uses.addAll(names.found);
    while (!open.isEmpty()) {
      Linked.Use use = open.removeFirst();
      switch (use.kind()) {
        case GUARD ->
            directory
                .guard(use.id())
                .ifPresent(guard -> guards.put(use.id(), copied(guard).parsed()));
        case RUNBOOK ->
            directory
                .runnable(use.id())
                .filter(child -> !runbooks.containsKey(use.id()))
                .ifPresent(child -> {
                  ParsedRunbook parsed = copied(child).parsed();
                  runbooks.put(use.id(), parsed);
                  open.addAll(new Names(parsed, Optional.empty()).all());
                });
        case BLOCK, SKELETON, TEST, TEXTS -> {}
      }
    }
    return new Linked(own.parsed(), !directory.holds(file), guards, runbooks, uses);
  }

  private Copied copied(ParsedRunbook file) {
    Copied found = copied.get(file);
    if (found == null) {
      throw new IllegalArgumentException("not a file of this linker: " + file.file());
    }
    return found;
  }

  /** The runbooks and guards that a file names; with problems for those that are not there. */
  private final class Names {
    private final ParsedRunbook parsed;
    private final Optional<Problems> problems;
    private final List<Linked.Use> found = new ArrayList<>();

    /** Only offered to users at the end: a run does not need them. */
    private final List<Linked.Use> proposed = new ArrayList<>();

    Names(ParsedRunbook parsed, Optional<Problems> problems) {
      this.parsed = parsed;
      this.problems = problems;
    }

    List<Linked.Use> all() {
      guards(parsed.definition().cover().guards());
      guards(parsed.definition().premise());
      for (PlacedStep placed : Outline.of(parsed.definition()).placedSteps()) {
        Step step = placed.step();
        guards(step.cover().guards());
        if (step instanceof Step.Run run && !run.runbook().text().contains("${")) {
          found.add(new Linked.Use(FileKind.RUNBOOK, run.runbook().text()));
        }
        if (step instanceof Step.Finish finish) {
          finish.next().ifPresent(next -> next(finish, next.text()));
        }
      }
      return Stream.concat(found.stream(), proposed.stream()).toList();
    }

    private void guards(List<GuardUse> guards) {
      for (GuardUse guard : guards) {
        if (directory.guard(guard.guard()).isPresent()) {
          found.add(new Linked.Use(FileKind.GUARD, guard.guard()));
        } else {
          missing(
              Problem.error(
                  RunbookError.FILE_UNKNOWN,
                  place(guard),
                  Text.of("link.guard-unknown", guard.guard())),
              guard.guard(),
              directory.guardIds(),
              Text.of("known.guards"));
        }
      }
    }

    private Place place(GuardUse guard) {
      return parsed.sources().node(guard, guard.guard()).isPresent()
          ? parsed.sources().keyPlace(guard, guard.guard())
          : parsed.sources().place(guard);
    }

    private void next(Step.Finish finish, String id) {
      if (id.contains("${")) {
        return;
      }
      if (directory.runnable(id).filter(file -> file.kind() == FileKind.RUNBOOK).isPresent()) {
        proposed.add(new Linked.Use(FileKind.RUNBOOK, id));
        return;
      }
      missing(
          Problem.warning(
              RunbookError.FILE_UNKNOWN,
              parsed.sources().place(finish, "finish", "next"),
              Text.of("link.next-unknown", id)),
          id,
          directory.runnableIds(),
          Text.of("known.ids"));
    }

    private void missing(Problem problem, String id, SortedSet<String> known, Text what) {
      problems.ifPresent(
          all -> all.add(NearestName.hint(id, known, what).map(problem::withHint).orElse(problem)));
    }
  }
}
