package dev.tasuki.starter.file;

import dev.tasuki.runs.file.FileHolder;
import dev.tasuki.runs.file.FileStore;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.type.DurationText;
import dev.tasuki.values.type.FileReference;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The uploads that no run has yet. They wait beside the payloads, which are never deleted, so that
 * they can expire. The name of each says whose it is, how large, and until when it stays.
 */
record UnusedUploads(FileStore files, InstantSource clock) {
  private static final Duration KEPT = Duration.ofDays(1);
  private static final int MOST_FILES = 100;
  private static final int MOST_MIB = 50;
  private static final Logger LOG = LoggerFactory.getLogger(UnusedUploads.class);
  private static final String FOLDER = "uploads";
  private static final Pattern NAME =
      Pattern.compile("(\\p{XDigit}{32})-(\\p{XDigit}{32})-(\\d{1,9})-(\\d{1,12})");

  private record Upload(String name, String owner, String file, long bytes, Instant until) {}

  /**
   * Adds a file, or keeps it for longer.
   *
   * @throws RunbookException {@code BODY_TOO_LARGE}, {@code UPLOAD_QUOTA}
   */
  FileReference add(String person, String fileName, byte[] content) {
    FileReference file = FileStore.referenceTo(fileName, content);
    deleteExpired();
    List<Upload> own = of(person);
    List<Upload> others = own.stream().filter(it -> !it.file.equals(key(file.written()))).toList();
    long bytes = content.length + others.stream().mapToLong(Upload::bytes).sum();
    if (others.size() >= MOST_FILES || bytes > MOST_MIB * 1024L * 1024) {
      throw new RunbookException(
          RunbookError.UPLOAD_QUOTA,
          Text.of("attachment.quota", MOST_FILES, MOST_MIB, DurationText.write(KEPT)));
    }
    String name =
        String.join(
            "-",
            key(person),
            key(file.written()),
            Integer.toString(content.length),
            Long.toString(clock.instant().plus(KEPT).getEpochSecond()));
    files.write(FOLDER + "/" + name, files.encrypted(content));
    delete(own.stream().filter(it -> !others.contains(it) && !it.name.equals(name)).toList());
    return file;
  }

  boolean has(String person, FileReference file) {
    return !of(person, file).isEmpty();
  }

  /** Keeps the file for good, if it is one of these. */
  public void keep(String person, FileReference file) {
    List<Upload> found = of(person, file);
    for (Upload upload : found) {
      files
          .using(store -> store.read(FOLDER + "/" + upload.name))
          .map(stored -> files.decrypted(stored, file.digest()))
          .ifPresent(content -> files.put(file.name(), content, FileHolder.uploader(person)));
    }
    delete(found);
  }

  void deleteExpired() {
    delete(all().filter(this::hasExpired).toList());
  }

  private boolean hasExpired(Upload upload) {
    return !clock.instant().isBefore(upload.until);
  }

  private List<Upload> of(String person, FileReference file) {
    return of(person).stream().filter(it -> it.file.equals(key(file.written()))).toList();
  }

  private List<Upload> of(String person) {
    String owner = key(person);
    return all().filter(it -> it.owner.equals(owner) && !hasExpired(it)).toList();
  }

  private Stream<Upload> all() {
    return files.using(store -> store.list(FOLDER)).stream()
        .map(NAME::matcher)
        .filter(Matcher::matches)
        .map(it ->
            new Upload(
                it.group(),
                it.group(1),
                it.group(2),
                Long.parseLong(it.group(3)),
                Instant.ofEpochSecond(Long.parseLong(it.group(4)))));
  }

  /** A store that allows no deletion must not keep a run from starting. */
  private void delete(List<Upload> uploads) {
    for (Upload upload : uploads) {
      try {
        files.store().orElseThrow().delete(FOLDER + "/" + upload.name);
      } catch (IOException e) {
        LOG.warn("An upload cannot be deleted: {}", CauseText.of(e).english());
      }
    }
  }

  private static String key(String text) {
    return FileStore.key(text).substring(0, 32);
  }
}
