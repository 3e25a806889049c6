package dev.tasuki.journal.chain;

import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.runs.signature.LineKey;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The first two lines of a segment. They stand for its entries and for all that came before, and
 * tell nothing of their content.
 *
 * @param line the head as it was signed
 */
public record SignedHead(Head head, String line, String signature) {
  private static final String SIGNED_AS = "tasuki/journal/1\n";

  /**
   * What is signed.
   *
   * @param previous digest of the head line before; empty in the first segment
   * @param first number of its first entry, from 1
   * @param key the public key that signed
   */
  public record Head(
      long segment,
      String previous,
      long first,
      Instant at,
      String writer,
      String key,
      List<Item> entries) {
    public Head {
      Stream.of(previous, at, writer, key).forEach(Objects::requireNonNull);
      entries = List.copyOf(entries);
      if (entries.isEmpty()) {
        throw new IllegalArgumentException("a segment has entries");
      }
    }
  }

  /**
   * One entry.
   *
   * @param run see {@link #tagOf}
   * @param digest of its line
   */
  public record Item(String id, String run, String digest) {
    public Item {
      Stream.of(id, run, digest).forEach(Objects::requireNonNull);
    }
  }

  static SignedHead sign(Head head, LineKey key) {
    String line = Json.write(head);
    return new SignedHead(head, line, key.sign(SIGNED_AS + line));
  }

  /**
   * Reads without checking.
   *
   * @throws IllegalArgumentException if it is no head
   */
  public static SignedHead read(String line, String signatureLine) {
    if (!line.startsWith("{") || !signatureLine.matches("\"[^\"]*\"")) {
      throw new IllegalArgumentException("no signed head");
    }
    return new SignedHead(Json.read(line, Head.class), line, signatureLine.replace("\"", ""));
  }

  /** The id of the outermost run around this one: its first three parts. */
  public static String rootOf(String run) {
    String[] parts = run.split(":", 4);
    return parts.length < 4 ? run : String.join(":", parts[0], parts[1], parts[2]);
  }

  /** What marks the entries of a run and its children without naming it. */
  public static String tagOf(String run) {
    return run.isEmpty() ? "" : JournalEntry.shortDigest(rootOf(run));
  }

  /** Both lines. */
  public String text() {
    return line + "\n\"" + signature + "\"\n";
  }

  public String digest() {
    return Json.digestOfText(line);
  }

  /** What is kept outside, to prove later that nothing up to here was changed or cut off. */
  public String pin() {
    return head.segment() + ":" + digest();
  }

  long nextEntry() {
    return head.first() + head.entries().size();
  }

  /** What is wrong with its signature, and with its place behind another head. */
  public List<Text> flaws(Optional<SignedHead> before, Collection<String> keys) {
    List<Text> flaws = new ArrayList<>();
    if (!LineKey.fits(head.key(), SIGNED_AS + line, signature)) {
      flaws.add(Text.of("segment.bad-signature", head.segment()));
    } else if (!keys.contains(head.key())) {
      flaws.add(Text.of("segment.unknown-key", head.segment(), JournalEntry.line(head.key())));
    }
    if (before.isPresent() && !follows(before.get())) {
      flaws.add(Text.of("segment.broken-link", head.segment()));
    }
    return flaws;
  }

  private boolean follows(SignedHead before) {
    return head.segment() == before.head.segment() + 1
        && head.first() == before.nextEntry()
        && head.previous().equals(before.digest());
  }
}
