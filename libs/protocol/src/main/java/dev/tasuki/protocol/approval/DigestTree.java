package dev.tasuki.protocol.approval;

import dev.tasuki.values.json.Json;
import java.util.ArrayList;
import java.util.List;

/**
 * A Merkle tree, which proves that a text is included without needing the other texts. As in RFC
 * 6962, an unpaired node moves up unchanged, and leaves are hashed differently from inner nodes so
 * that neither can pass for the other.
 */
public final class DigestTree {
  private static final String LEAF = "leaf\n";
  private static final String NODE = "node\n";

  /** The levels from the leaves up to the root. An empty tree has no levels. */
  private final List<List<String>> levels = new ArrayList<>();

  /**
   * One element of an inclusion proof: the sibling on one level of the path from a leaf to the
   * root.
   *
   * @param left whether the sibling is the left child
   */
  public record Sibling(boolean left, String digest) {}

  /** Over texts in their order. */
  public DigestTree(List<String> leaves) {
    List<String> level = leaves.stream().map(DigestTree::leaf).toList();
    while (!level.isEmpty()) {
      levels.add(level);
      level = level.size() == 1 ? List.of() : above(level);
    }
  }

  private static List<String> above(List<String> level) {
    List<String> above = new ArrayList<>();
    for (int i = 0; i < level.size(); i += 2) {
      above.add(i + 1 == level.size() ? level.get(i) : node(level.get(i), level.get(i + 1)));
    }
    return above;
  }

  /** The one digest; of nothing, that of the empty text. */
  public String root() {
    return levels.isEmpty() ? Json.digestOfText("") : levels.getLast().getFirst();
  }

  /** The inclusion proof of a leaf for {@link #rootOf}, from the bottom up. */
  public List<Sibling> proof(int leaf) {
    List<Sibling> proof = new ArrayList<>();
    int at = leaf;
    for (List<String> level : levels) {
      int beside = at ^ 1;
      if (beside < level.size()) {
        proof.add(new Sibling(beside < at, level.get(beside)));
      }
      at /= 2;
    }
    return proof;
  }

  /** Computes the root from a leaf and its inclusion proof. */
  public static String rootOf(String leaf, List<Sibling> proof) {
    String digest = leaf(leaf);
    for (Sibling sibling : proof) {
      digest = sibling.left() ? node(sibling.digest(), digest) : node(digest, sibling.digest());
    }
    return digest;
  }

  private static String leaf(String text) {
    return Json.digestOfText(LEAF + text);
  }

  private static String node(String left, String right) {
    return Json.digestOfText(NODE + left + "\n" + right);
  }
}
