package dev.tasuki.journal.chain;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Reads of a segment only what a search needs. It binds nothing to records and skips the details:
 * to set up the JSON mapper takes longer than the rest of a search.
 */
record SegmentSkim(long number, List<String> lines) {
  private static final JsonFactory JSON = new JsonFactory();

  /** The head and its signature. */
  private static final int HEAD_LINES = 2;

  /** One that has to be there. */
  static SegmentSkim read(JournalStore store, long number) throws IOException {
    byte[] bytes =
        store
            .read(JournalNames.segment(number))
            .orElseThrow(() -> JournalSegment.damaged(Text.of("segment.missing", number)));
    List<String> lines = List.of(new String(bytes, UTF_8).split("\n", -1));
    if (lines.size() <= HEAD_LINES || !lines.getLast().isEmpty()) {
      throw JournalSegment.damaged(Text.of("segment.unreadable", number));
    }
    return new SegmentSkim(number, lines.subList(0, lines.size() - 1));
  }

  Instant storedAt() {
    try {
      return Instant.parse(fields(lines.getFirst()).get("at"));
    } catch (IOException | IllegalArgumentException | DateTimeException e) {
      throw unreadable(e);
    }
  }

  /** Of the lines that are wanted. */
  List<JournalRow> rows(Predicate<String> wanted) {
    List<JournalRow> rows = new ArrayList<>();
    try {
      for (String line : lines.subList(HEAD_LINES, lines.size())) {
        if (wanted.test(line)) {
          rows.add(row(fields(line)));
        }
      }
      return rows;
    } catch (IOException | IllegalArgumentException | DateTimeException e) {
      throw unreadable(e);
    }
  }

  private JournalRow row(Fields fields) {
    return new JournalRow(
        Long.parseLong(fields.get("number")),
        number,
        Instant.parse(fields.get("at")),
        fields.get("kind"),
        fields.get("person"),
        fields.get("target"),
        fields.get("runbook"),
        fields.get("run"),
        fields.get("step"),
        fields.get("text"));
  }

  private record Fields(Map<String, String> byName) {
    String get(String name) {
      return JournalEntry.line(
          Optional.ofNullable(byName.get(name))
              .orElseThrow(() -> new IllegalArgumentException("no " + name)));
    }
  }

  /** The texts and numbers of a line, and of the {@code entry} in it. */
  private static Fields fields(String line) throws IOException {
    Map<String, String> byName = new HashMap<>();
    try (JsonParser json = JSON.createParser(line)) {
      json.nextToken();
      for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
        JsonToken value = json.nextToken();
        if (value.isScalarValue()) {
          byName.put(name, json.getText());
        } else if (!name.equals("entry")) {
          json.skipChildren();
        }
      }
    }
    return new Fields(byName);
  }

  private RunbookException unreadable(Exception cause) {
    return new RunbookException(
        RunbookError.JOURNAL_DAMAGED, Text.of("segment.unreadable", number), cause);
  }
}
