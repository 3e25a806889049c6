package dev.tasuki.journal.chain;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The entries that one process stored at once, under their signed head. */
public record JournalSegment(SignedHead signed, List<String> lines) {
  public JournalSegment {
    lines = List.copyOf(lines);
  }

  /**
   * Reads without checking; empty if there is none.
   *
   * @throws RunbookException {@code JOURNAL_DAMAGED} if something else lies in its place
   */
  public static Optional<JournalSegment> find(JournalStore store, long number) throws IOException {
    return store.read(JournalNames.segment(number)).map(bytes -> parse(number, bytes));
  }

  /** As {@link #find}, of one that has to be there. */
  public static JournalSegment read(JournalStore store, long number) throws IOException {
    return find(store, number).orElseThrow(() -> damaged(Text.of("segment.missing", number)));
  }

  private static JournalSegment parse(long number, byte[] bytes) {
    List<String> lines = List.of(new String(bytes, UTF_8).split("\n", -1));
    try {
      if (lines.size() < 3 || !lines.getLast().isEmpty()) {
        throw new IllegalArgumentException("cut off");
      }
      SignedHead signed = SignedHead.read(lines.get(0), lines.get(1));
      if (signed.head().segment() != number) {
        throw damaged(Text.of("segment.moved", signed.head().segment(), number));
      }
      return new JournalSegment(signed, lines.subList(2, lines.size() - 1));
    } catch (IllegalArgumentException e) {
      throw new RunbookException(
          RunbookError.JOURNAL_DAMAGED, Text.of("segment.unreadable", number), e);
    }
  }

  static RunbookException damaged(Text flaw) {
    return new RunbookException(RunbookError.JOURNAL_DAMAGED, flaw);
  }

  byte[] bytes() {
    return (signed.text() + String.join("\n", lines) + "\n").getBytes(UTF_8);
  }

  public List<StoredEntry> entries() {
    return lines.stream().map(StoredEntry::read).toList();
  }

  /** What is wrong with its head, and where its lines differ from those that were signed. */
  List<Text> flaws(Optional<SignedHead> before, Collection<String> keys) {
    List<Text> flaws = new ArrayList<>(signed.flaws(before, keys));
    SignedHead.Head head = signed.head();
    List<String> found = lines.stream().map(Json::digestOfText).toList();
    List<String> wanted = head.entries().stream().map(SignedHead.Item::digest).toList();
    if (!found.equals(wanted)) {
      for (int i = 0; i < wanted.size(); i++) {
        if (!found.contains(wanted.get(i))) {
          flaws.add(Text.of("segment.bad-entry", head.first() + i, head.segment()));
        }
      }
      if (found.containsAll(wanted)) {
        flaws.add(Text.of("segment.reordered", head.segment()));
      }
    }
    return flaws;
  }
}
