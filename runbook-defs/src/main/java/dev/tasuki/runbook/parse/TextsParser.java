package dev.tasuki.runbook.parse;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads a file of texts: its language, then keys and texts. */
final class TextsParser {
  private TextsParser() {}

  static ParsedTexts parse(String file, Mapping root, Problems problems) {
    Entry first = FileKind.key(root).orElseThrow();
    SortedMap<String, Scalar> texts = new TreeMap<>();
    SortedMap<String, Scalar> keys = new TreeMap<>();
    List<ParsedTexts.Word> words = new ArrayList<>();
    for (Entry entry : root.entries()) {
      if (entry.name().equals(first.name())) {
        continue;
      }
      if (entry.name().equals("words") && entry.value() instanceof Mapping table) {
        words.addAll(words(table, problems));
      } else if (entry.value() instanceof Scalar text) {
        texts.put(entry.name(), text);
        keys.put(entry.name(), entry.key());
      } else {
        problems.add(
            MappingReader.wrongKind(
                    Text.of("subject.quoted", entry.name()),
                    entry.value(),
                    Text.of("yaml.kind.text"))
                .withHint(Text.of("texts.key.hint")));
      }
    }
    Scalar language = first.value() instanceof Scalar scalar ? scalar : first.key();
    boolean known = language.text().matches("[a-z]{2}");
    if (!known) {
      problems.error(
          RunbookError.VALUE_OUT_OF_BOUNDS,
          first.value().place(),
          Text.of("texts.wrong-language", first.value().kind()),
          Text.of("texts.wrong-language.hint"));
    }
    ParsedTexts parsed = new ParsedTexts(file, language, texts, keys, words);
    if (known && parsed.id().isEmpty()) {
      problems.error(
          RunbookError.NAME_INVALID,
          language.place(),
          Text.of("texts.wrong-file-name", language.text()),
          Text.of("texts.wrong-file-name.hint", language.text()));
    }
    return parsed;
  }

  private static List<ParsedTexts.Word> words(Mapping table, Problems problems) {
    List<ParsedTexts.Word> words = new ArrayList<>();
    for (Entry row : table.entries()) {
      if (row.value() instanceof Scalar text) {
        words.add(new ParsedTexts.Word(row.key(), text));
      } else {
        problems.add(
            MappingReader.wrongKind(
                Text.of("subject.quoted", row.name()), row.value(), Text.of("yaml.kind.text")));
      }
    }
    return words;
  }
}
