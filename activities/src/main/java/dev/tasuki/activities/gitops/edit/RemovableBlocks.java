package dev.tasuki.activities.gitops.edit;

import dev.tasuki.activities.git.SourceTree;
import dev.tasuki.activities.git.Splices;
import dev.tasuki.activities.gitops.compare.Branch;
import dev.tasuki.activities.gitops.compare.ObjectField;
import dev.tasuki.activities.gitops.compare.RenderedState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The blocks that may make a field, for when the lines that a commit added have been rewritten. */
final class RemovableBlocks {
  private static final int MOST = 8;

  private RemovableBlocks() {}

  /**
   * Those in the files that begin with one of the field's keys and hold its value, outer ones
   * first.
   */
  static List<Piece> of(ObjectField field, RenderedState head, Branch branch, List<String> files) {
    SourceTree tree = head.state().tree(branch);
    String value = head.manifests().value(field);
    return files.stream()
        .filter(file -> Splices.holdsSettings(tree, file))
        .flatMap(file ->
            FilePieces.of(
                file,
                tree.text(file),
                head.state().commit(branch).name() + ":" + file,
                Optional.of(""))
                .stream())
        .flatMap(RemovableBlocks::withParts)
        .filter(block -> block.removed().contains(value))
        .filter(block -> isNamed(block.removed().lines().findFirst().orElse(""), field, value))
        .limit(MOST)
        .toList();
  }

  private static boolean isNamed(String line, ObjectField field, String value) {
    return line.contains(value)
        || field.path().reversed().stream().limit(3).anyMatch(line::contains);
  }

  private static Stream<Piece> withParts(Piece block) {
    return Stream.concat(
        Stream.of(block), block.parts().stream().flatMap(RemovableBlocks::withParts));
  }
}
