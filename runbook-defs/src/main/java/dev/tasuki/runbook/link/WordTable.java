package dev.tasuki.runbook.link;

import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.expression.PhraseTexts;
import dev.tasuki.runbook.parse.ParsedTexts;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Checks the {@code words} of a Japanese file against the phrases of its original. */
final class WordTable {
  private WordTable() {}

  /** The words that may be used, by their English. */
  static SortedMap<String, String> of(
      ParsedTexts file, RunbookDefinition original, Problems problems) {
    SortedSet<String> wanted = Words.phrases(original);
    SortedMap<String, String> given = new TreeMap<>();
    for (ParsedTexts.Word word : file.words()) {
      String english = word.english().text();
      if (!wanted.contains(english)) {
        problems.add(
            Problem.warning(
                    RunbookError.TEXT_MISSING,
                    word.english().place(),
                    Text.of("texts.words.unused", original.id(), english))
                .withHint(
                    NearestName.of(english, wanted)
                        .map(NearestName::proposal)
                        .orElse(Text.of("hint.remove-it"))));
      } else if (!PhraseTexts.places(english)
          .containsAll(PhraseTexts.places(word.translated().text()))) {
        problems.error(
            RunbookError.TEMPLATE_INVALID,
            word.translated().place(),
            Text.of("texts.words.extra-place", english),
            Text.of("texts.words.extra-place.hint"));
      } else {
        given.put(english, word.translated().text());
      }
    }
    file.words().forEach(word -> wanted.remove(word.english().text()));
    // Punctuation may be translated, and need not be.
    wanted.removeIf(phrase -> phrase.codePoints().noneMatch(Character::isLetter));
    if (!wanted.isEmpty()) {
      problems.add(
          Problem.warning(
                  RunbookError.TEXT_MISSING,
                  file.language().place(),
                  Text.of(
                      "texts.words.missing",
                      wanted.stream()
                          .map(one -> '"' + one + '"')
                          .collect(Collectors.joining(", "))))
              .withHint(Text.of("texts.missing.hint")));
    }
    return given;
  }
}
