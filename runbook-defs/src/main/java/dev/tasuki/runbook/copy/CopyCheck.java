package dev.tasuki.runbook.copy;

import dev.tasuki.runbook.library.RunbookFolders;
import dev.tasuki.runbook.library.ShippedFiles;
import dev.tasuki.runbook.link.Translation;
import dev.tasuki.runbook.parse.FileKind;
import dev.tasuki.runbook.parse.FileParser;
import dev.tasuki.runbook.parse.ParsedFile;
import dev.tasuki.runbook.parse.Skeletons;
import dev.tasuki.runbook.parse.YamlFile;
import dev.tasuki.runbook.parse.shortform.ShortForms;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Warns of a copy whose original has changed, and of translations that its edits have outdated. */
public final class CopyCheck {
  private static final String JAPANESE = ".ja.yaml";

  private CopyCheck() {}

  /** None for a file that is no copy. */
  public static List<Problem> warnings(Path runbook) throws IOException {
    Path file = Origin.beside(runbook);
    if (!Files.exists(file)) {
      return List.of();
    }
    Optional<Origin> origin = Origin.read(file);
    if (origin.isEmpty()) {
      return List.of(
          Problem.warning(
                  RunbookError.FILE_UNREADABLE,
                  Place.ofFile(file.toString()),
                  Text.of("origin.damaged"))
              .withHint(Text.of("origin.damaged.hint")));
    }
    List<Problem> warnings = new ArrayList<>();
    upstream(origin.get(), runbook).ifPresent(warnings::add);
    for (String name : origin.get().files().keySet()) {
      if (name.endsWith(JAPANESE)) {
        warnings.addAll(outdated(origin.get(), runbook, name));
      }
    }
    return List.copyOf(warnings);
  }

  private static Optional<Problem> upstream(Origin origin, Path runbook) {
    Origin latest = origin.latest();
    Place place = Place.ofFile(runbook.toString());
    if (latest.files().isEmpty()) {
      return Optional.of(
          Problem.warning(
                  RunbookError.FILE_UNKNOWN, place, Text.of("origin.gone", origin.runbook()))
              .withHint(Text.of("origin.gone.hint", Origin.beside(runbook))));
    }
    return meaning(latest).equals(meaning(origin))
        ? Optional.empty()
        : Optional.of(
            Problem.warning(
                    RunbookError.ORIGINAL_CHANGED,
                    place,
                    Text.of("origin.changed", origin.runbook()))
                .withHint(Text.of("origin.changed.hint", runbook)));
  }

  /** The content of the files, ignoring tests, comments and layout. */
  private static Map<String, Optional<Object>> meaning(Origin origin) {
    Map<String, Optional<Object>> files = new TreeMap<>();
    for (Map.Entry<String, String> file : origin.files().entrySet()) {
      if (!file.getKey().endsWith(".test.yaml")) {
        SourceText text = new SourceText(file.getKey(), file.getValue());
        files.put(file.getKey(), YamlFile.read(text).root().map(YamlNode::toJson));
      }
    }
    return files;
  }

  /** The translations that are as they were copied, while their English is not. */
  private static List<Problem> outdated(Origin origin, Path runbook, String japanese) {
    String english = japanese.replace(JAPANESE, ".yaml");
    Map<String, String> englishBefore = english(copied(origin, english));
    Map<String, String> englishNow = english(present(runbook, english));
    Map<String, Scalar> before = translated(copied(origin, japanese));
    List<Problem> warnings = new ArrayList<>();
    translated(present(runbook, japanese))
        .forEach((key, text) -> {
          boolean same = before.containsKey(key) && before.get(key).text().equals(text.text());
          if (same
              && englishNow.containsKey(key)
              && !Objects.equals(englishNow.get(key), englishBefore.get(key))) {
            warnings.add(
                Problem.warning(
                        RunbookError.ORIGINAL_CHANGED,
                        text.place(),
                        Text.of("translation.outdated", key))
                    .withHint(Text.of("translation.hint")));
          }
        });
    return warnings;
  }

  private static Optional<SourceText> copied(Origin origin, String name) {
    return Optional.ofNullable(origin.files().get(name)).map(text -> new SourceText(name, text));
  }

  /** A file that is gone or cannot be read has no texts; the check of the file itself says why. */
  private static Optional<SourceText> present(Path runbook, String name) {
    return SourceText.read(runbook.resolveSibling(name), new Problems());
  }

  /** With limits as they are written: a new value outdates no translation. */
  private static Optional<ParsedFile> parsed(Optional<SourceText> source) {
    return source.flatMap(
        text -> FileParser.parse(ShortForms.expanded(expanded(text)), new Problems()));
  }

  private static YamlFile expanded(SourceText text) {
    List<YamlFile> shipped =
        ShippedFiles.needed(List.of(), List.of(text)).stream()
            .filter(file -> RunbookFolders.kind(file).equals(Optional.of(FileKind.SKELETON)))
            .map(YamlFile::read)
            .toList();
    return Skeletons.expanded(List.of(List.of(YamlFile.read(text)), shipped)).getFirst().getFirst();
  }

  private static Map<String, String> english(Optional<SourceText> source) {
    return parsed(source).orElse(null) instanceof ParsedFile.Body body
        ? Translation.texts(body.parsed().definition())
        : Map.of();
  }

  private static Map<String, Scalar> translated(Optional<SourceText> source) {
    return parsed(source).orElse(null) instanceof ParsedFile.Texts file
        ? file.texts().texts()
        : Map.of();
  }
}
