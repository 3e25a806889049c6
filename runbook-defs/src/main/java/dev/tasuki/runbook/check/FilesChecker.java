package dev.tasuki.runbook.check;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.runbook.check.safety.ConfiguredRoles;
import dev.tasuki.runbook.link.Linked;
import dev.tasuki.runbook.link.Linker;
import dev.tasuki.runbook.link.Roles;
import dev.tasuki.runbook.link.Translations;
import dev.tasuki.runbook.parse.DefaultRegion;
import dev.tasuki.runbook.parse.EachFile;
import dev.tasuki.runbook.parse.FileKind;
import dev.tasuki.runbook.parse.FileParser;
import dev.tasuki.runbook.parse.Limits;
import dev.tasuki.runbook.parse.ParsedFile;
import dev.tasuki.runbook.parse.ParsedRunbook;
import dev.tasuki.runbook.parse.ParsedTexts;
import dev.tasuki.runbook.parse.YamlFile;
import dev.tasuki.runbook.script.LiteralInputs;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.problem.Severity;
import dev.tasuki.values.yaml.Misreadings;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.values.yaml.SourceTexts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks many files that use one another, all problems of all of them at once. */
public final class FilesChecker {
  private FilesChecker() {}

  /**
   * What came of it.
   *
   * @param runbooks without errors in them or in what they use, by id
   * @param unsound the other runbooks by id, each with its first error, which may be in a file that
   *     it uses
   * @param problems errors and warnings of all files, by file, line and column
   * @param asked the runbooks, blocks and guards of the first layer, as they were parsed
   * @param files of all layers, as they were read, with skeletons filled in
   */
  public record Checked(
      SortedMap<String, CheckedRunbook> runbooks,
      SortedMap<String, Problem> unsound,
      List<Problem> problems,
      List<ParsedRunbook> asked,
      List<List<YamlFile>> files,
      Catalogue catalogue,
      Optional<TasukiConfiguration> configuration) {
    public Checked {
      runbooks = Collections.unmodifiableSortedMap(new TreeMap<>(runbooks));
      problems = List.copyOf(problems);
      unsound = Collections.unmodifiableSortedMap(new TreeMap<>(unsound));
      asked = List.copyOf(asked);
      files = List.copyOf(files);
    }

    /** Checks some of its files again, with a change. */
    public Checked again(List<List<YamlFile>> some, Adjustment adjustment) {
      return check(some, adjustment, catalogue, configuration);
    }
  }

  /** A file that has been read. */
  private record Read(
      SourceText source, int layer, Optional<ParsedFile> parsed, List<Problem> problems) {
    boolean shipped() {
      return layer > 0 && source.file().startsWith(ConfiguredRoles.SHIPPED);
    }

    Optional<ParsedRunbook> body() {
      return parsed.isPresent() && parsed.get() instanceof ParsedFile.Body body
          ? Optional.of(body.parsed())
          : Optional.empty();
    }
  }

  /** A file whose meaning has been checked. */
  record Judged(SourceText source, Linked linked, List<Problem> problems) {
    Optional<Problem> firstError() {
      return problems.stream().filter(problem -> problem.severity() == Severity.ERROR).findFirst();
    }
  }

  /**
   * Reads and checks files against the actions of the catalogue, several at once.
   *
   * @param layers the files that are asked about, then those where only blocks, guards and children
   *     are sought; an id in an earlier layer hides the same one in a later
   */
  public static Checked check(List<List<SourceText>> layers, Catalogue catalogue) {
    return check(layers, catalogue, Optional.empty());
  }

  /**
   * As {@link #check(List, Catalogue)}.
   *
   * @param configuration under whose policy gates are looked at: whether anybody can pass them
   */
  public static Checked check(
      List<List<SourceText>> layers,
      Catalogue catalogue,
      Optional<TasukiConfiguration> configuration) {
    List<List<YamlFile>> files =
        layers.stream().map(layer -> EachFile.map(layer, ShippedYaml::read)).toList();
    return check(LiteralInputs.loaded(files), Adjustment.NONE, catalogue, configuration);
  }

  /** Checks one file that {@link LiteralInputs#loaded} has given, and that needs no other. */
  public static Checked check(YamlFile loaded, Catalogue catalogue) {
    return check(List.of(List.of(loaded)), Adjustment.NONE, catalogue, Optional.empty());
  }

  private static Checked check(
      List<List<YamlFile>> files,
      Adjustment adjustment,
      Catalogue catalogue,
      Optional<TasukiConfiguration> configuration) {
    List<YamlFile> all = files.stream().flatMap(List::stream).toList();
    Limits limits = Limits.of(all, adjustment.limits());
    DefaultRegion region = new DefaultRegion(all, catalogue);
    List<Read> read = read(files, file -> limits.filled(adjustment.applied(region.filled(file))));
    Problems problems = new Problems();
    List<List<ParsedRunbook>> bodies = new ArrayList<>();
    for (int i = 0; i < files.size(); i++) {
      int layer = i;
      bodies.add(
          read.stream()
              .filter(file -> file.layer() == layer)
              .flatMap(file -> file.body().stream())
              .toList());
    }
    Roles roles = configuration.<Roles>map(ConfiguredRoles::new).orElse(Roles.AS_WRITTEN);
    Linker linker = Linker.of(bodies, catalogue, roles, problems);
    read.stream()
        .filter(file -> file.body().isEmpty())
        .forEach(file -> problems.addAll(file.problems()));
    Set<String> own =
        read.stream()
            .flatMap(file ->
                file.body().stream()
                    .map(body -> body.definition().id())
                    .filter(id -> !file.shipped() || adjustment.changes(id, limits)))
            .collect(Collectors.toSet());
    List<Judged> judged =
        EachFile.map(
            read.stream().filter(file -> file.body().isPresent()).toList(),
            file -> judge(file, own, linker, catalogue, configuration));
    Set<String> seenAlone = new HashSet<>();
    judged.stream()
        .filter(file -> file.linked().kind() != FileKind.RUNBOOK)
        .flatMap(file -> file.problems().stream())
        .forEach(problem -> seenAlone.add(placeAndCode(problem)));
    Set<String> names = read.stream().map(file -> file.source().file()).collect(Collectors.toSet());
    for (Judged file : judged) {
      file.problems().stream()
          .filter(problem -> isOwn(file, problem) || !seenAlone.contains(placeAndCode(problem)))
          .map(problem ->
              isOwn(file, problem) || !names.contains(problem.place().file())
                  ? problem
                  : seenIn(file, problem))
          .forEach(problems::add);
    }
    SortedMap<Linked.Use, Problem> unsound = new Soundness(judged).unsound(problems);
    Set<String> asBuilt =
        judged.stream()
            .filter(file -> !isAffected(file.linked(), own))
            .map(file -> file.linked().asUse().id())
            .collect(Collectors.toSet());
    Translations translations =
        Translations.of(
            texts(read),
            file ->
                file.language().place().file().startsWith(ConfiguredRoles.SHIPPED)
                    && file.id().filter(asBuilt::contains).isPresent(),
            linker.directory(),
            problems);
    SortedMap<String, CheckedRunbook> sound = new TreeMap<>();
    for (Judged file : judged) {
      Linked linked = file.linked();
      if (linked.kind() == FileKind.RUNBOOK
          && !linked.hidden()
          && !unsound.containsKey(linked.asUse())) {
        sound.put(
            linked.asUse().id(),
            new CheckedRunbook(file.source(), linked, translations, limits, catalogue));
      }
    }
    SortedMap<String, Problem> causes = new TreeMap<>();
    unsound.forEach((use, cause) -> {
      if (use.kind() == FileKind.RUNBOOK) {
        causes.put(use.id(), cause);
      }
    });
    SourceTexts sources = new SourceTexts(read.stream().map(Read::source).toList());
    return new Checked(
        sound,
        causes,
        Misreadings.named(problems.sorted(), sources),
        bodies.getFirst(),
        files,
        catalogue,
        configuration);
  }

  /**
   * Omits the texts of a runbook that an earlier layer overrides, because they do not describe the
   * overriding runbook.
   */
  private static List<ParsedTexts> texts(List<Read> read) {
    SortedMap<String, Integer> layers = new TreeMap<>();
    for (Read file : read) {
      file.body().ifPresent(body -> layers.merge(body.definition().id(), file.layer(), Math::min));
    }
    List<ParsedTexts> texts = new ArrayList<>();
    for (Read file : read) {
      if (file.parsed().isPresent()
          && file.parsed().get() instanceof ParsedFile.Texts found
          && layers.getOrDefault(found.texts().id().orElse(""), file.layer()) >= file.layer()) {
        texts.add(found.texts());
      }
    }
    return texts;
  }

  private static List<Read> read(List<List<YamlFile>> layers, UnaryOperator<YamlFile> prepare) {
    List<Read> all = new ArrayList<>();
    for (int i = 0; i < layers.size(); i++) {
      int layer = i;
      Set<String> hidden = hiddenBy(all, layers.get(i).stream().map(YamlFile::source).toList());
      all.addAll(
          EachFile.map(
              layers.get(i).stream()
                  .filter(file -> !hidden.contains(file.source().file()))
                  .toList(),
              file -> {
                Problems problems = new Problems();
                Optional<ParsedFile> parsed = FileParser.parse(prepare.apply(file), problems);
                return new Read(file.source(), layer, parsed, problems.sorted());
              }));
    }
    return all;
  }

  /**
   * Returns the names of the shipped files that other files override, and the names of their
   * translations.
   */
  private static Set<String> hiddenBy(List<Read> earlier, List<SourceText> layer) {
    SortedMap<String, String> heads = new TreeMap<>();
    for (Read file : earlier) {
      file.body()
          .ifPresent(body ->
              heads.put(
                  ConfiguredRoles.SHIPPED + body.definition().id() + ".yaml",
                  body.kind().word() + ":"));
    }
    Set<String> hidden = new HashSet<>();
    for (SourceText text : layer) {
      String head = heads.get(text.file());
      if (head != null && text.content().startsWith(head)) {
        hidden.add(text.file());
        hidden.add(text.file().replace(".yaml", ".ja.yaml"));
      }
    }
    return hidden;
  }

  private static Judged judge(
      Read file,
      Set<String> own,
      Linker linker,
      Catalogue catalogue,
      Optional<TasukiConfiguration> configuration) {
    Problems problems = new Problems();
    problems.addAll(file.problems());
    Linked linked = linker.link(file.body().orElseThrow(), problems);
    // The build has checked the shipped files, but not with a user's files or settings.
    if (!file.shipped() || (!linked.hidden() && isAffected(linked, own))) {
      RunbookChecker.check(linked, catalogue, configuration, problems);
    }
    if (linked.kind() == FileKind.RUNBOOK && !(file.shipped() && linked.hidden())) {
      configuration.ifPresent(
          known -> RunbookChecker.checkPeople(linked, file.shipped(), catalogue, known, problems));
    }
    return new Judged(file.source(), linked, problems.sorted());
  }

  /** Whether it has, or uses, one of the ids that a user's files or settings change. */
  private static boolean isAffected(Linked linked, Set<String> own) {
    return Stream.concat(Stream.of(linked.asUse()), linked.uses().stream())
        .anyMatch(use -> own.contains(use.id()));
  }

  private static boolean isOwn(Judged file, Problem problem) {
    return problem.place().file().equals(file.source().file());
  }

  private static String placeAndCode(Problem problem) {
    Place place = problem.place();
    return "%s:%d:%d:%s".formatted(place.file(), place.line(), place.column(), problem.code().id());
  }

  /** A problem of a block or skeleton that shows only where it is copied in. */
  private static Problem seenIn(Judged file, Problem problem) {
    Text where = Text.of("block.used-by", file.source().file());
    return problem.withHint(problem.hintText().map(hint -> hint.then(where)).orElse(where));
  }
}
