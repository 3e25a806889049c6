package dev.tasuki.activities.git;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Splitter;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.catalogue.git.FileEdit;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.edit.FileContent;
import dev.tasuki.values.yaml.edit.ValueEditor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Applies one edit to the content of its file. */
public final class FileEditor {
  private static final int MOST_OCCURRENCES = 500;

  private final FileEdit edit;
  private final FileContent source;

  private FileEditor(FileEdit edit, String content) {
    this.edit = edit;
    source = new FileContent(edit.file(), content);
  }

  /** Returns the new content. An absent content stands for a file that does not exist. */
  public static Optional<String> apply(FileEdit edit, Optional<String> content) {
    checkInputs(edit);
    FileEditor editor = new FileEditor(edit, content.orElse(""));
    boolean creates = edit.op() == FileEdit.Operator.CREATE_FILE;
    if (creates && content.isPresent() && !content.equals(edit.text())) {
      throw editor.source.invalid(Text.of("git.file-exists"));
    }
    if (!creates && content.isEmpty()) {
      throw editor.source.invalid(Text.of("git.file-missing"));
    }
    return editor.edited().map(FileContent::text);
  }

  private static void checkInputs(FileEdit edit) {
    Map<String, Object> given = new TreeMap<>(Json.tree(edit));
    given.values().removeIf(Objects::isNull);
    Optional<Text> problem = edit.op().problemWith(given.keySet());
    // Writing back what git.read has masked would replace a credential with its mask.
    if (Json.write(List.of(edit.value().orElse(""), edit.text().orElse(""))).contains(Masks.MARK)) {
      problem = Optional.of(Text.of("git.edit-masked", Masks.MARK));
    }
    if (problem.isPresent()) {
      throw new RunbookException(
          RunbookError.INPUT_INVALID, Text.join(": ", edit.file(), problem.get()));
    }
  }

  private Optional<FileContent> edited() {
    String text = edit.text().orElse("");
    String lines = text.replaceFirst("\r?\n\\z", "");
    Optional<JsonNode> value = edit.value().map(FileEditor::tree);
    return Optional.ofNullable(
        switch (edit.op()) {
          case SET -> field().set(value.orElseThrow(), edit.from().map(FileEditor::tree));
          case ADD -> field().add(value.orElseThrow(), edit.before());
          case REMOVE ->
              value.isPresent() ? field().removeItem(value.get()) : field().removeField();
          case REPLACE ->
              atEach(occurrences(), (in, at) -> in.splice(at.first(), at.last() + 1, text));
          case INSERT_BEFORE ->
              atEach(
                  matchingLines(), (in, at) -> in.insert(in.lineStart(at.first()), lines + "\n"));
          case INSERT_AFTER ->
              atEach(matchingLines(), (in, at) -> in.insert(in.lineEnd(at.last()), "\n" + lines));
          case REMOVE_LINES ->
              atEach(matchingLines(), (in, at) -> in.removeLines(at.first(), at.last()));
          case APPEND -> source.append(lines);
          case CREATE_FILE -> new FileContent(edit.file(), text);
          case DELETE_FILE -> null;
        });
  }

  private ValueEditor field() {
    return new ValueEditor(source, edit.field().orElseThrow());
  }

  /** The indexes of the first and the last character of a match. */
  private record Found(int first, int last) {}

  /** Goes backwards, so that the remaining indexes stay valid. */
  private FileContent atEach(
      List<Found> places, BiFunction<FileContent, Found, FileContent> change) {
    FileContent edited = source;
    for (Found place : places.reversed()) {
      edited = change.apply(edited, place);
    }
    return edited;
  }

  /** Occurrences that share a line count as one. */
  private List<Found> matchingLines() {
    List<Found> lines = new ArrayList<>();
    for (Found next : occurrences()) {
      boolean shared = !lines.isEmpty() && source.lineStart(next.first()) <= lines.getLast().last();
      lines.add(shared ? new Found(lines.removeLast().first(), next.last()) : next);
    }
    return lines;
  }

  private List<Found> occurrences() {
    String find = edit.find().orElseThrow();
    String withAnyLineEnd =
        Splitter.onPattern("\r?\n")
            .splitToStream(find)
            .map(Pattern::quote)
            .collect(Collectors.joining("\r?\n"));
    List<Found> found =
        Pattern.compile(withAnyLineEnd)
            .matcher(source.text())
            .results()
            .map(match -> new Found(match.start(), match.end() - 1))
            .toList();
    String shown = OutsideText.line(Masks.over(find), 100);
    if (found.isEmpty()) {
      throw source.invalid(Text.of("git.text-missing", shown));
    }
    if (found.size() > (edit.all().orElse(false) ? MOST_OCCURRENCES : 1)) {
      throw source.invalid(Text.of("git.text-ambiguous", shown, found.size(), MOST_OCCURRENCES));
    }
    return found;
  }

  private static JsonNode tree(Object value) {
    return Json.mapper().valueToTree(value);
  }
}
