package dev.tasuki.runbook.link;

import com.google.common.collect.Maps;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.expression.TemplateText;
import dev.tasuki.runbook.expression.TranslatedExpression;
import dev.tasuki.runbook.parse.EachFile;
import dev.tasuki.runbook.parse.FileKind;
import dev.tasuki.runbook.parse.ParsedRunbook;
import dev.tasuki.runbook.parse.ParsedTexts;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The texts of all files in other languages. */
public final class Translations {
  /** Language, then id, then key. */
  private final SortedMap<String, SortedMap<String, SortedMap<String, String>>> texts =
      new TreeMap<>();

  /** Id, then English phrase. */
  private final SortedMap<String, SortedMap<String, String>> words = new TreeMap<>();

  /** The untranslated titles of blocks, by block id. */
  private final SortedMap<String, String> blockTitles = new TreeMap<>();

  /**
   * These texts.
   *
   * @param files earlier ones win
   * @param checkedByBuild the files that are known to fit their originals
   * @param problems takes what they lack, have too many, or may not say
   */
  public static Translations of(
      List<ParsedTexts> files,
      Predicate<ParsedTexts> checkedByBuild,
      Directory directory,
      Problems problems) {
    Translations all = new Translations();
    directory.runnableIds().stream()
        .flatMap(id -> directory.runnable(id).stream())
        .filter(file -> file.kind() == FileKind.BLOCK)
        .map(ParsedRunbook::definition)
        .forEach(block -> all.blockTitles.put(block.id(), block.title()));
    for (Judged one :
        EachFile.map(files, file -> judged(file, checkedByBuild.test(file), directory))) {
      problems.addAll(one.problems());
      one.words()
          .forEach((english, japanese) ->
              all.words
                  .computeIfAbsent(one.file().id().orElseThrow(), _ -> new TreeMap<>())
                  .putIfAbsent(english, japanese));
      one.given()
          .ifPresent(given ->
              all.texts
                  .computeIfAbsent(one.file().language().text(), language -> new TreeMap<>())
                  .putIfAbsent(one.file().id().orElseThrow(), given));
    }
    return all;
  }

  /**
   * A checked translation file. {@code given} holds its usable texts, and is absent if the file has
   * no original.
   */
  private record Judged(
      ParsedTexts file,
      Optional<SortedMap<String, String>> given,
      Map<String, String> words,
      List<Problem> problems) {}

  private static Judged judged(ParsedTexts file, boolean fits, Directory directory) {
    if (file.id().isEmpty()) {
      return new Judged(file, Optional.empty(), Map.of(), List.of());
    }
    String id = file.id().get();
    Optional<ParsedRunbook> original = directory.runnable(id).or(() -> directory.guard(id));
    if (original.isEmpty()) {
      return new Judged(file, Optional.empty(), Map.of(), List.of(ofNobody(file, id, directory)));
    }
    // A missing body has been reported, and is no reason to remove the translations of its steps.
    if (original.get().definition().body().isEmpty()) {
      return new Judged(file, Optional.empty(), Map.of(), List.of());
    }
    Problems problems = new Problems();
    SortedMap<String, String> given =
        fits
            ? new TreeMap<>(Maps.transformValues(file.texts(), Scalar::text))
            : given(file, id, original.get().definition(), problems);
    Map<String, String> words =
        file.language().text().equals("ja")
            ? WordTable.of(file, original.get().definition(), problems)
            : Map.of();
    return new Judged(file, Optional.of(given), words, problems.sorted());
  }

  private static Problem ofNobody(ParsedTexts file, String id, Directory directory) {
    SortedSet<String> known = new TreeSet<>(directory.runnableIds());
    known.addAll(directory.guardIds());
    Problem problem =
        Problem.error(
            RunbookError.FILE_UNKNOWN, file.language().place(), Text.of("texts.owner-unknown", id));
    return NearestName.hint(id, known, Text.of("known.ids")).map(problem::withHint).orElse(problem);
  }

  private static SortedMap<String, String> given(
      ParsedTexts file, String id, RunbookDefinition original, Problems problems) {
    SortedMap<String, String> wanted = Translation.texts(original);
    NavigableMap<String, String> given = new TreeMap<>();
    for (Map.Entry<String, Scalar> entry : file.texts().entrySet()) {
      String key = entry.getKey();
      if (!wanted.containsKey(key)) {
        Scalar written = file.keys().getOrDefault(key, entry.getValue());
        Problem problem =
            Problem.warning(
                RunbookError.TEXT_MISSING, written.place(), Text.of("texts.key-unknown", id, key));
        problems.add(
            NearestName.of(key, wanted.keySet())
                .map(near -> problem.withHint(Text.of("name.nearest", near)))
                .orElse(problem.withHint(Text.of("hint.remove-it"))));
      } else if (templatesFit(
          entry.getValue(), wanted.getOrDefault(key, ""), file.language().text(), problems)) {
        given.put(key, entry.getValue().text());
        TranslatedNumbers.warning(key, wanted.getOrDefault(key, ""), entry.getValue())
            .ifPresent(problems::add);
      }
    }
    missing(file, wanted, problems);
    return given;
  }

  private static void missing(
      ParsedTexts file, SortedMap<String, String> wanted, Problems problems) {
    List<String> missing = new ArrayList<>(wanted.keySet());
    missing.removeAll(file.texts().keySet());
    if (!missing.isEmpty()) {
      problems.add(
          Problem.warning(
                  RunbookError.TEXT_MISSING,
                  file.language().place(),
                  Text.of("texts.missing", String.join(", ", missing)))
              .withHint(Text.of("texts.missing.hint")));
    }
  }

  /**
   * Whether the translation uses only expressions that were checked in the original, apart from
   * their wording.
   */
  private static boolean templatesFit(
      Scalar translated, String original, String language, Problems problems) {
    SortedSet<String> checked = codes(original);
    TemplateText template = TemplateText.parse(translated.text());
    boolean fit = true;
    if (template.flaw().isPresent()) {
      TemplateText.Flaw flaw = template.flaw().get();
      problems.error(
          RunbookError.TEMPLATE_INVALID, translated.placeOf(flaw.offset(), 2), flaw.message());
      return false;
    }
    for (TemplateText.Part part : template.parts()) {
      if (part instanceof TemplateText.Code code
          && !checked.contains(code.text().strip())
          && checked.stream()
              .noneMatch(one -> TranslatedExpression.fits(one, code.text(), language))) {
        fit = false;
        problems.error(
            RunbookError.TEMPLATE_INVALID,
            translated.placeOf(code.offset(), code.text().length()),
            Text.of("texts.template-unknown", code.text()),
            checked.isEmpty()
                ? Text.of("texts.no-templates.hint")
                : Text.of(
                    "texts.known-templates.hint",
                    checked.stream()
                        .map(text -> "${" + text + "}")
                        .collect(Collectors.joining(", "))));
      }
    }
    return fit;
  }

  private static SortedSet<String> codes(String text) {
    SortedSet<String> codes = new TreeSet<>();
    for (TemplateText.Part part : TemplateText.parse(text).parts()) {
      if (part instanceof TemplateText.Code code) {
        codes.add(code.text().strip());
      }
    }
    return codes;
  }

  /**
   * A linked runbook as users read it: with its words, its texts, and the titles of its blocks.
   *
   * @param language absent for the texts of the files themselves
   */
  public RunbookDefinition shown(RunbookDefinition linked, Optional<String> language) {
    RunbookDefinition worded = words().in(linked);
    return new BlockTitles(id -> blockTitle(id, language))
        .in(language.map(into -> into(into).of(worded)).orElse(worded));
  }

  private Optional<String> blockTitle(String id, Optional<String> language) {
    return language
        .map(into -> texts.getOrDefault(into, new TreeMap<>()).get(id))
        .map(byKey -> byKey.get("title"))
        .or(() -> Optional.ofNullable(blockTitles.get(id)));
  }

  /** The Japanese of what {@code translated(…)} shows; a phrase that has none stays English. */
  public Words words() {
    return new Words(
        (id, phrase) -> words.getOrDefault(id, new TreeMap<>()).getOrDefault(phrase, phrase));
  }

  /**
   * Returns the translation for a two-letter language code. Texts stay unchanged if there is none.
   */
  public Translation into(String language) {
    SortedMap<String, SortedMap<String, String>> byId =
        texts.getOrDefault(language, new TreeMap<>());
    return new Translation(language, id -> byId.getOrDefault(id, new TreeMap<>()));
  }
}
