package dev.tasuki.activities.gitops.render.program;

import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Keeps {@code kustomize build} to the checkout. Without further flags it runs no plug-in, function
 * or Helm. But no flag keeps it from downloading a file or from leaving for another folder, so
 * every entry that it would load is followed here first.
 */
final class KustomizeArguments {
  private static final Set<String> VALUED = Set.of("--load-restrictor", "--reorder");
  private static final List<String> FILE_NAMES =
      List.of("kustomization.yaml", "kustomization.yml", "Kustomization");
  private static final int DEEPEST = 100;

  private record Visit(Path path, Path base, boolean ofPlugins) {}

  private final CheckoutBorder checkout;
  private final Set<Visit> visited = new HashSet<>();

  private KustomizeArguments(CheckoutBorder checkout) {
    this.checkout = checkout;
  }

  static List<String> checked(List<String> words, CheckoutBorder checkout, Path folder)
      throws NotRendered, IOException {
    List<String> operands = Arguments.of(words, "build", VALUED, Set.of()).operands();
    Path root = checkout.resolve(folder, operands.isEmpty() ? "." : operands.getFirst());
    new KustomizeArguments(checkout).visit(new Visit(root, root, false), 0);
    return words;
  }

  /** The paths in the settings of a built-in plug-in start at the kustomization that lists it. */
  private void visit(Visit visit, int depth) throws NotRendered, IOException {
    if (!visited.add(visit)) {
      return;
    }
    Path path = visit.path();
    if (depth > DEEPEST) {
      throw new NotRendered(Text.of("render-program.deep", shown(path), DEEPEST));
    }
    if (visit.ofPlugins() && Files.isRegularFile(path)) {
      follow(LoadedEntries.ofFile(path, shown(path)), visit.base(), depth);
    }
    for (String name : FILE_NAMES) {
      if (Files.isRegularFile(path.resolve(name))) {
        Path file = checkout.resolve(path, name);
        LoadedEntries entries = LoadedEntries.ofFile(file, shown(file));
        if (visit.ofPlugins()) {
          followPlugins(entries, visit, depth);
        } else {
          follow(entries, path, depth);
        }
      }
    }
  }

  private void follow(LoadedEntries entries, Path folder, int depth)
      throws NotRendered, IOException {
    for (String entry : entries.files()) {
      resolve(folder, entry);
    }
    for (String entry : entries.resources()) {
      Path path = resolve(folder, entry);
      visit(new Visit(path, path, false), depth + 1);
    }
    for (String entry : entries.plugins()) {
      // An entry may be the settings themselves.
      if (entry.contains(":")) {
        follow(LoadedEntries.ofText(entry, shown(folder)), folder, depth + 1);
      }
      visit(new Visit(resolve(folder, entry), folder, true), depth + 1);
    }
  }

  /** A kustomization that changed the settings of plug-ins could put any path into them. */
  private void followPlugins(LoadedEntries entries, Visit visit, int depth)
      throws NotRendered, IOException {
    if (!entries.onlyListsResources()) {
      throw new NotRendered(Text.of("render-program.built-plugins", shown(visit.path())));
    }
    for (String entry : entries.resources()) {
      visit(new Visit(resolve(visit.path(), entry), visit.base(), true), depth + 1);
    }
  }

  private Path resolve(Path folder, String entry) throws NotRendered, IOException {
    if (entry.startsWith("/")) {
      throw checkout.outside(entry);
    }
    return checkout.resolve(folder, entry);
  }

  private String shown(Path path) {
    return path.equals(checkout.root()) ? "." : checkout.shown(path.toString());
  }
}
