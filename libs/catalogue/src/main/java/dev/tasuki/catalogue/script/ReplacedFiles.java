package dev.tasuki.catalogue.script;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The files whose content a script fetches or copies from elsewhere, as with {@code git pull}. */
final class ReplacedFiles {
  static final String COPIES = "cp|mv|ln|install|scp|rsync|aws|gsutil";
  private static final String DOWNLOADS = "curl|wget";
  private static final String CHECKS_OUT =
      "pull|checkout|switch|reset|merge|rebase|clone|restore|stash|submodule|co|up|update";

  private final Set<String> files = new HashSet<>();
  private final Set<String> folders = new HashSet<>();
  private final Set<String> checkouts = new HashSet<>();

  /**
   * Notes what one command replaces.
   *
   * @param outputs the files into which its output is redirected
   * @param path makes a word an absolute path
   */
  void note(
      String program, List<String> arguments, List<String> outputs, UnaryOperator<String> path) {
    if (arguments.isEmpty()) {
      return;
    }
    if (program.matches("git|svn|hg") && has(arguments, CHECKS_OUT)) {
      checkouts.add(path.apply(after("-C", arguments).orElse(".")));
      if (has(arguments, "clone|co")) {
        folders.add(path.apply(arguments.getLast()));
      }
    } else if (program.equals("unzip")
        || (program.equals("tar")
            && arguments.getFirst().matches("-?[a-zA-Z]*x[a-zA-Z]*|--extract"))) {
      folders.add(path.apply(after("-[Cd]|--directory", arguments).orElse(".")));
    } else if (program.matches(DOWNLOADS)) {
      outputs.forEach(file -> files.add(path.apply(file)));
      Optional<String> named =
          after("-[a-zA-Z]*o|--output|-q?O", arguments).filter(it -> !it.contains("://"));
      named.ifPresent(file -> files.add(path.apply(file)));
      arguments.stream()
          .filter(it -> named.isEmpty() && it.contains("://"))
          .forEach(url -> files.add(path.apply(lastPart(url))));
    } else if (program.matches(COPIES)
        && (!program.matches("aws|gsutil") || has(arguments, "cp|sync|rsync"))) {
      copied(program, arguments, path);
    }
  }

  private void copied(String program, List<String> arguments, UnaryOperator<String> path) {
    List<String> operands = arguments.stream().filter(it -> !it.startsWith("-")).toList();
    if (operands.isEmpty()) {
      return;
    }
    String to = path.apply(operands.getLast());
    boolean whole =
        program.matches("rsync|ln") || has(arguments, "r?sync|-[a-z]*[rRa][a-z]*|--recursive");
    (whole ? folders : files).add(to);
    operands.forEach(from -> folders.add(to + "/" + lastPart(from)));
  }

  /**
   * Whether the file may have another content afterwards. The folder in which a script starts is
   * not known, so a checkout may contain any path that cannot be compared with it.
   */
  boolean include(String path) {
    return files.contains(path)
        || Stream.concat(folders.stream(), checkouts.stream())
            .anyMatch(folder -> (path + "/").startsWith(folder + "/"))
        || checkouts.stream()
            .anyMatch(it -> it.startsWith(CalledFiles.START) != path.startsWith(CalledFiles.START));
  }

  private static boolean has(List<String> arguments, String pattern) {
    return arguments.stream().anyMatch(it -> it.matches(pattern));
  }

  private static Optional<String> after(String option, List<String> arguments) {
    return arguments.stream().dropWhile(it -> !it.matches(option)).skip(1).findFirst();
  }

  private static String lastPart(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }
}
