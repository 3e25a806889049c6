package dev.tasuki.starter.library;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.runbook.library.Bundle;
import dev.tasuki.runbook.library.BundleFile;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.ProblemRenderer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the bundle file for changes. A new bundle is read once, verified and fully checked before
 * it is activated; on failure the old one stays active. Not thread-safe.
 */
final class BundleWatch {
  private static final Logger LOG = LoggerFactory.getLogger(BundleWatch.class);

  private static final int TOLD = 10;

  private final Path file;
  private final TasukiConfiguration configuration;
  private Stamp seen;
  private Signed<Bundle> inForce;
  private volatile Optional<String> refused = Optional.empty();

  /** File attributes used to detect a change without reading the file. */
  private record Stamp(String text) {
    static Stamp of(Path file) {
      try {
        BasicFileAttributes is = Files.readAttributes(file, BasicFileAttributes.class);
        return new Stamp(is.lastModifiedTime() + " " + is.size() + " " + is.fileKey());
      } catch (IOException e) {
        // The error is reported, with its cause, when the file is read.
        return new Stamp("");
      }
    }
  }

  private BundleWatch(
      Path file, TasukiConfiguration configuration, Stamp seen, Signed<Bundle> inForce) {
    this.file = file;
    this.configuration = configuration;
    this.seen = seen;
    this.inForce = inForce;
  }

  /**
   * Reads and verifies the bundle; what is in it is not checked yet.
   *
   * @throws RunbookException {@code BUNDLE_REFUSED}
   */
  static BundleWatch begin(Path file, TasukiConfiguration configuration) {
    Stamp seen = Stamp.of(file);
    return new BundleWatch(
        file, configuration, seen, BundleFile.read(file, configuration.keys().reviewing()));
  }

  Signed<Bundle> inForce() {
    return inForce;
  }

  /** Why the bundle that lies there now is not in force; absent if it is. */
  Optional<String> refused() {
    return refused;
  }

  /** The bundle that is to be in force from now on; empty if nothing changes. */
  Optional<RunbookSnapshot> look() {
    Stamp now = Stamp.of(file);
    if (now.equals(seen)) {
      return Optional.empty();
    }
    try {
      // Taken before reading, so that what is written meanwhile shows at the next look.
      byte[] bytes = BundleFile.bytes(file);
      seen = now;
      return replaced(BundleFile.read(bytes, configuration.keys().reviewing()));
    } catch (RunbookException e) {
      refuse(e.error().id() + ": " + e.getMessage());
      return Optional.empty();
    }
  }

  private Optional<RunbookSnapshot> replaced(Signed<Bundle> next) {
    if (next.equals(inForce)) {
      refused = Optional.empty();
      return Optional.empty();
    }
    Library library = Library.load(next, configuration);
    List<Problem> errors = library.bundleErrors();
    if (!errors.isEmpty()) {
      throw new RunbookException(
          RunbookError.BUNDLE_REFUSED,
          Text.of(
              "bundle.has-errors",
              errors.size(),
              ProblemRenderer.text(
                  errors.subList(0, Math.min(TOLD, errors.size())), library.sources())));
    }
    refused = Optional.empty();
    inForce = next;
    RunbookSnapshot snapshot = RunbookSnapshot.of(library, configuration.language());
    LOG.info(
        "the bundle {} is in force, with {} runbooks",
        snapshot.bundle().orElseThrow().text(),
        snapshot.runbooks().size());
    return Optional.of(snapshot);
  }

  /** Logs the same rejection only once, however often the file is checked. */
  private void refuse(String why) {
    if (!refused.equals(Optional.of(why))) {
      refused = Optional.of(why);
      LOG.error("the bundle \"{}\" is refused, and the one before stays in force: {}", file, why);
    }
  }
}
