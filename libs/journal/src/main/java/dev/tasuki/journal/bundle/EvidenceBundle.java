package dev.tasuki.journal.bundle;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.journal.chain.IncidentTrail;
import dev.tasuki.journal.chain.JournalNames;
import dev.tasuki.journal.chain.JournalRow;
import dev.tasuki.journal.chain.JournalSearch;
import dev.tasuki.journal.chain.JournalStore;
import dev.tasuki.journal.chain.ReadAhead;
import dev.tasuki.journal.chain.SignedHead;
import dev.tasuki.journal.chain.StoredEntry;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.protocol.journal.RunEntries;
import dev.tasuki.runs.file.FileStore;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * The evidence of a run and its children: their journal entries, the files that these refer to, and
 * every segment head from the first entry to the last. An incident's bundle covers its log and all
 * its runs. The heads prove that no entry was omitted, so creating a bundle needs no key.
 *
 * @param parts the content of the ZIP file, by name
 */
public record EvidenceBundle(SortedMap<String, byte[]> parts) {
  static final String HEADS = "heads.jsonl";
  static final String ENTRIES = "entries.jsonl";

  /** Only in the bundle of an incident: its id. */
  static final String INCIDENT = "incident.txt";

  /**
   * Gathers it. What is damaged or missing is left for {@link EvidenceCheck} to tell.
   *
   * @throws RunbookException {@code RUN_UNKNOWN}
   */
  public static EvidenceBundle of(String run, JournalStore store, FileStore payloads)
      throws IOException {
    List<JournalRow> rows =
        run.isEmpty()
            ? List.of()
            : JournalSearch.ofRun(SignedHead.rootOf(run))
                .in(store)
                .filter(row -> SignedHead.rootOf(row.run()).equals(SignedHead.rootOf(run)))
                .toList();
    if (rows.isEmpty()) {
      throw new RunbookException(
          RunbookError.RUN_UNKNOWN, Text.of("journal.run", JournalEntry.line(run)));
    }
    return gathered(SignedHead.rootOf(run), rows, Set.of(SignedHead.tagOf(run)), store, payloads);
  }

  /**
   * The same of an incident and its runs.
   *
   * @throws RunbookException {@code INCIDENT_UNKNOWN}
   */
  public static EvidenceBundle ofIncident(String id, JournalStore store, FileStore payloads)
      throws IOException {
    IncidentTrail trail = IncidentTrail.of(id, store);
    List<JournalRow> rows = JournalSearch.ofRun("").in(store).filter(trail::has).toList();
    Set<String> tags = trail.runs().stream().map(SignedHead::tagOf).collect(Collectors.toSet());
    SortedMap<String, byte[]> parts =
        new TreeMap<>(gathered(id, rows, tags, store, payloads).parts());
    parts.put(INCIDENT, (id + "\n").getBytes(UTF_8));
    return new EvidenceBundle(parts);
  }

  private static EvidenceBundle gathered(
      String subject,
      List<JournalRow> rows,
      Set<String> tags,
      JournalStore store,
      FileStore payloads)
      throws IOException {
    Set<Long> untagged =
        rows.stream()
            .filter(row -> row.run().isEmpty())
            .map(JournalRow::number)
            .collect(Collectors.toSet());
    StringBuilder heads = new StringBuilder();
    List<String> lines = new ArrayList<>();
    ReadAhead.segments(store, rows.getFirst().segment(), rows.getLast().segment())
        .forEach(segment -> {
          heads.append(segment.signed().text());
          SignedHead.Head head = segment.signed().head();
          List<String> own =
              IntStream.range(0, head.entries().size())
                  .filter(at ->
                      tags.contains(head.entries().get(at).run())
                          || untagged.contains(head.first() + at))
                  .mapToObj(at -> head.entries().get(at).digest())
                  .toList();
          segment.lines().stream()
              .filter(line -> own.contains(Json.digestOfText(line)))
              .forEach(lines::add);
        });
    SortedMap<String, byte[]> parts = new TreeMap<>();
    parts.put(HEADS, heads.toString().getBytes(UTF_8));
    parts.put(ENTRIES, (String.join("\n", lines) + "\n").getBytes(UTF_8));
    List<StoredEntry> entries = lines.stream().map(StoredEntry::read).toList();
    for (String digest : files(entries)) {
      store
          .read(JournalNames.file(digest))
          .or(() -> payloads.find(digest))
          .ifPresent(bytes -> parts.put(JournalNames.file(digest), bytes));
    }
    parts.putAll(EvidencePage.all(subject, entries, EvidencePage.Layout.WITH_OBJECTS));
    return new EvidenceBundle(parts);
  }

  /** Digests of definitions and sealed answers. */
  static List<String> files(List<StoredEntry> entries) {
    return entries.stream()
        .flatMap(one -> Stream.of(one.named(RunEntries.DEFINITION), one.named(RunEntries.SEALED)))
        .flatMap(List::stream)
        .distinct()
        .toList();
  }

  /** The ids of the runs that it has entries of. */
  public List<String> runs() {
    return lines(ENTRIES).stream()
        .filter(line -> !line.isEmpty())
        .map(line -> StoredEntry.read(line).entry().run())
        .filter(run -> !run.isEmpty())
        .distinct()
        .toList();
  }

  /** Into a new file that only its owner can read. */
  public void write(Path file) throws IOException {
    Files.createFile(
        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    write(Files.newOutputStream(file));
  }

  /** As a ZIP file; the stream is closed. */
  public void write(OutputStream out) throws IOException {
    try (ZipOutputStream zip = new ZipOutputStream(out)) {
      for (Map.Entry<String, byte[]> part : parts.entrySet()) {
        zip.putNextEntry(new ZipEntry(part.getKey()));
        zip.write(part.getValue());
      }
    }
  }

  /**
   * Reads a file of anybody into memory; nothing is unpacked to disk.
   *
   * @throws RunbookException {@code JOURNAL_DAMAGED} if it is no ZIP file, has a name twice, or is
   *     too large
   */
  public static EvidenceBundle read(Path file) {
    SortedMap<String, byte[]> parts = new TreeMap<>();
    int room = (int) Math.min(1 << 30, Runtime.getRuntime().maxMemory() / 5);
    try (ZipFile zip = new ZipFile(file.toFile())) {
      for (ZipEntry entry : zip.stream().filter(one -> !one.isDirectory()).toList()) {
        byte[] bytes = zip.getInputStream(entry).readNBytes(room);
        room -= bytes.length;
        if (room == 0) {
          throw new RunbookException(RunbookError.JOURNAL_DAMAGED, Text.of("bundle.too-large"));
        }
        if (parts.put(entry.getName(), bytes) != null) {
          throw new RunbookException(RunbookError.JOURNAL_DAMAGED, foreign(entry.getName()));
        }
      }
    } catch (IOException | IllegalArgumentException e) {
      throw new RunbookException(RunbookError.JOURNAL_DAMAGED, Text.of("bundle.invalid", e), e);
    }
    return new EvidenceBundle(parts);
  }

  static Text foreign(String name) {
    return Text.of("journal.foreign", JournalEntry.line(name));
  }

  List<String> lines(String part) {
    return new String(parts.getOrDefault(part, new byte[0]), UTF_8).lines().toList();
  }
}
