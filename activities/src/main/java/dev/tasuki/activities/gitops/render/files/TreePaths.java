package dev.tasuki.activities.gitops.render.files;

import com.google.common.base.Splitter;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;

/** Paths from the root of a repository, which is the empty path. */
public final class TreePaths {
  private TreePaths() {}

  /** A path as seen from a folder. A leading slash is ignored, and it may not leave the root. */
  public static String join(String folder, String path) throws NotRendered {
    List<String> reached = new ArrayList<>(segments(folder));
    for (String segment : segments(path)) {
      if (segment.equals("..") && !reached.isEmpty()) {
        reached.removeLast();
      } else if (segment.equals("..") || segment.equalsIgnoreCase(".git")) {
        throw WhyNot.of(Text.of("render.outside", path));
      } else if (!segment.equals(".")) {
        reached.add(segment);
      }
    }
    return String.join("/", reached);
  }

  public static List<String> segments(String path) {
    return Splitter.on('/').omitEmptyStrings().splitToList(path);
  }

  public static String parent(String path) {
    return path.substring(0, Math.max(0, path.lastIndexOf('/')));
  }

  public static String name(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /** The rest of a path that is at or below a folder. */
  public static String below(String folder, String path) {
    return folder.isEmpty() ? path : path.substring(Math.min(path.length(), folder.length() + 1));
  }

  /** The way from a folder to any path, which leads over the root. */
  public static String from(String folder, String path) {
    return "../".repeat(segments(folder).size()) + path;
  }
}
