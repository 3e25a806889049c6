package dev.tasuki.values.yaml;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.values.json.Json;
import java.util.Base64;
import java.util.List;

/**
 * The content of a folder that a runbook carries, as one text. In this form it travels wherever the
 * scripts beside a runbook do. Each line has a kind, the content in Base64 and a path, in the order
 * of the paths. Approvals and {@code ungated} bind its digest, so the form must never change.
 */
public record PackedFolder(String text) {
  /** Ends the path under which a folder is read as a text. No script can have a hidden name. */
  private static final String SUFFIX = "/.packed-folder";

  /** What stands at a path. The names are part of the text. */
  public enum Kind {
    FILE,
    EXECUTABLE,
    LINK,
    /** Anything that cannot be carried, such as a socket or a submodule. */
    OTHER;

    /** The kind of an entry in a tree of Git. */
    public static Kind ofGitMode(int mode) {
      return switch (mode & 0170000) {
        case 0100000 -> (mode & 0100) == 0 ? FILE : EXECUTABLE;
        case 0120000 -> LINK;
        default -> OTHER;
      };
    }
  }

  /**
   * A file or a link.
   *
   * @param path below the folder, with slashes
   * @param base64 the content of a file, or the target of a link
   */
  public record Item(Kind kind, String path, String base64) {
    public byte[] content() {
      return Base64.getDecoder().decode(base64);
    }

    public String linkTarget() {
      return new String(content(), UTF_8);
    }
  }

  static PackedFolder of(Iterable<Item> sorted) {
    StringBuilder text = new StringBuilder();
    sorted.forEach(it -> text.append(it.kind() + " " + it.base64() + " " + it.path() + "\n"));
    return new PackedFolder(text.toString());
  }

  /** The path under which {@link FilesBeside} gives the folder. */
  public static String pathOf(String folder) {
    return folder + SUFFIX;
  }

  public static boolean isPath(String path) {
    return path.endsWith(SUFFIX);
  }

  /** The inverse of {@link #pathOf}. */
  public static String folderAt(String path) {
    return path.substring(0, path.length() - SUFFIX.length());
  }

  public List<Item> items() {
    return text.lines()
        .map(line -> line.split(" ", 3))
        .map(parts -> new Item(Kind.valueOf(parts[0]), parts[2], parts[1]))
        .toList();
  }

  public String digest() {
    return Json.digestOfText(text);
  }

  @Override
  public String toString() {
    return "folder " + digest();
  }
}
