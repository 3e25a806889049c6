package dev.tasuki.runbook.library;

import dev.tasuki.runs.signed.SignedAs;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.FilesBeside;
import dev.tasuki.values.yaml.PackedFolder;
import dev.tasuki.values.yaml.SourceText;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The files of runbooks as they were reviewed, all together; signed, it replaces another one as a
 * whole. An instance is within its bounds, and its digest is that of its files.
 *
 * @param format {@value #FORMAT}
 * @param commit 4 to 64 letters, digits, dots, hyphens and underscores
 * @param madeAt in whole seconds
 * @param digest over {@code files}
 * @param files texts by their path: relative, with slashes, at most 255 characters; at most {@value
 *     #MOST_FILES}, each but a {@link PackedFolder} at most 1 MiB, together at most {@value
 *     #LARGEST_BYTES} bytes
 */
@SignedAs("Bundle")
public record Bundle(
    int format, String commit, Instant madeAt, String digest, SortedMap<String, String> files) {
  public static final int FORMAT = 1;
  public static final int MOST_FILES = 2_000;
  public static final int LARGEST_BYTES = 8 << 20;

  /** How the name of a bundled file begins where problems are told. */
  public static final String PLACE = "bundle:";

  private static final int LONGEST_PATH = 255;
  private static final Pattern COMMIT = Pattern.compile("[0-9A-Za-z][0-9A-Za-z._-]{3,63}");
  private static final Pattern PATH =
      Pattern.compile("(?:(?!\\.{1,2}/)[^/\\\\\\p{Cntrl}]+/)*[^/\\\\\\p{Cntrl}]+");

  public Bundle {
    files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
    if (format != FORMAT) {
      throw BundleFile.refused(otherFormat(format));
    }
    if (!COMMIT.matcher(commit).matches()) {
      throw BundleFile.refused(Text.of("bundle.commit", BundleFile.shown(commit)));
    }
    if (!madeAt.equals(madeAt.truncatedTo(ChronoUnit.SECONDS))) {
      throw BundleFile.refused(Text.of("bundle.wrong-time"));
    }
    bound(files);
    if (!digest.equals(Json.digest(files))) {
      throw BundleFile.refused(
          Text.of("bundle.digest", BundleFile.shown(digest), Json.digest(files)));
    }
  }

  /**
   * A bundle of these files.
   *
   * @throws RunbookException {@code BUNDLE_REFUSED} where a bound is passed
   */
  public static Bundle of(String commit, Instant madeAt, SortedMap<String, String> files) {
    return new Bundle(
        FORMAT, commit, madeAt.truncatedTo(ChronoUnit.SECONDS), Json.digest(files), files);
  }

  static Text otherFormat(int format) {
    return Text.of("bundle.format", format, FORMAT);
  }

  private static void bound(SortedMap<String, String> files) {
    if (files.isEmpty() || files.size() > MOST_FILES) {
      throw BundleFile.refused(Text.of("bundle.file-count", files.size(), MOST_FILES));
    }
    long bytes = 0;
    for (Map.Entry<String, String> file : files.entrySet()) {
      String path = file.getKey();
      if (path.length() > LONGEST_PATH || !PATH.matcher(path).matches() || path.endsWith(".")) {
        throw BundleFile.refused(Text.of("bundle.path", BundleFile.shown(path)));
      }
      int length = file.getValue().getBytes(StandardCharsets.UTF_8).length;
      if (length > SourceText.MAXIMUM_BYTES && !PackedFolder.isPath(path)) {
        throw BundleFile.refused(Text.of("bundle.file.large", path));
      }
      bytes += length;
    }
    if (bytes > LARGEST_BYTES) {
      throw BundleFile.refused(Text.of("bundle.large.files", bytes, LARGEST_BYTES));
    }
  }

  /** The bundle's YAML files, with names prefixed to show that they come from a bundle. */
  public List<SourceText> sources() {
    return files.entrySet().stream()
        .filter(file -> RunbookFolders.isYamlName(file.getKey()))
        .map(file ->
            new SourceText(
                PLACE + file.getKey(), file.getValue(), FilesBeside.among(files, file.getKey())))
        .toList();
  }

  /** Which bundle this is, signed by that key. */
  public BundleOrigin origin(String signer) {
    return new BundleOrigin(commit, digest, signer, madeAt);
  }
}
