package dev.tasuki.sandbox;

import dev.tasuki.processes.SearchPath;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A kubectl that fits the sandbox's cluster, and as whom a person speaks with it.
 *
 * @param program its path
 * @param kubeconfig a file that only its owner reads
 */
public record UserKubectl(Path program, Path kubeconfig) {
  private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./~+-]+");

  /**
   * The command line, for a shell, to which what is to be done is added.
   *
   * @param path folders in which the shell looks; a program that it finds is called by its name
   */
  public String command(String path) {
    Optional<Path> found = SearchPath.find(path, "kubectl");
    String called = found.equals(Optional.of(program)) ? "kubectl" : quoted(program);
    return called + " --kubeconfig " + quoted(kubeconfig);
  }

  private static String quoted(Path path) {
    String text = path.toString();
    return PLAIN.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
  }
}
