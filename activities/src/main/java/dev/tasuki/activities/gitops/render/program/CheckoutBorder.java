package dev.tasuki.activities.gitops.render.program;

import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The folder outside which a program may read nothing.
 *
 * @param root with no link in its path
 */
record CheckoutBorder(Path root) {
  /** What Helm or Kustomize would download or clone. */
  private static final Pattern ADDRESS =
      Pattern.compile("(?i)(https?|oci|ssh|file|git):|[a-z][-a-z0-9]*@[-\\w.]+:|github\\.com[/:]");

  /** Where a name leads from a folder, with its links followed. It need not exist. */
  Path resolve(Path folder, String name) throws NotRendered, IOException {
    if (ADDRESS.matcher(name).lookingAt()) {
      throw new NotRendered(Text.of("render-program.address", shown(name)));
    }
    Path path;
    try {
      path = folder.resolve(name);
    } catch (InvalidPathException notInThisLocale) {
      // No file of the checkout has such a name, but it may still lead outside.
      path = folder.resolve(name.replaceAll("[^ -~]", "_"));
    }
    // A program may remove ".." before or after it follows a link.
    requireInside(path, name);
    return requireInside(path.normalize(), name);
  }

  /** Helm reads every file below a chart, and follows links. */
  void requireAllInside(Path folder) throws NotRendered, IOException {
    try (Stream<Path> below = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
      for (Path path : (Iterable<Path>) below.filter(Files::isSymbolicLink)::iterator) {
        requireInside(path, root.relativize(path).toString());
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private Path requireInside(Path path, String name) throws NotRendered, IOException {
    boolean exists = Files.exists(path);
    Path real = exists ? path.toRealPath() : path.normalize();
    if (!path.normalize().startsWith(root)
        || !real.startsWith(root)
        || (!exists && Files.isSymbolicLink(path))) {
      throw outside(name);
    }
    return real;
  }

  NotRendered outside(String name) {
    return new NotRendered(Text.of("render-program.outside", shown(name)));
  }

  String shown(String name) {
    return OutsideText.line(Masks.over(name.replace(root + "/", "")), 200);
  }
}
