package dev.tasuki.activities.gitops.render;

/**
 * A file or folder that a rendering may read, or whose absence it relies on.
 *
 * @param url of the repository, as it was given to {@link Repositories#at}
 * @param revision as it was given there
 * @param path empty for the root
 */
public record SourcePath(String url, String revision, String path) {
  public boolean covers(String file) {
    return covers(path, file);
  }

  public static boolean covers(String path, String file) {
    return path.isEmpty() || file.equals(path) || file.startsWith(path + "/");
  }
}
