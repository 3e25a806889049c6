package dev.tasuki.activities.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Utf8;
import com.google.common.collect.Sets;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.eclipse.jgit.diff.RawText;
import org.eclipse.jgit.lib.AnyObjectId;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectLoader;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.treewalk.TreeWalk;
import org.eclipse.jgit.treewalk.filter.TreeFilter;

/**
 * The files of a repository at one commit, with edits that are only being tried. It is immutable,
 * and any thread may read it. Paths are relative to the root, which is the empty path.
 */
public final class SourceTree {
  private final Repository git;
  private final ObjectId root;

  /** The new text of each edited file; absent for one that is deleted. */
  private final SortedMap<String, Optional<String>> edits;

  /** What stands at a path. */
  public enum Kind {
    FILE,
    FOLDER,
    LINK,
    SUBMODULE,
    MISSING
  }

  private record Entry(Kind kind, ObjectId id) {}

  public SourceTree(Repository git, AnyObjectId root) {
    this(git, root.copy(), new TreeMap<>());
  }

  private SourceTree(Repository git, ObjectId root, SortedMap<String, Optional<String>> edits) {
    this.git = git;
    this.root = root;
    this.edits = edits;
  }

  /** The same with other texts of some files; an absent text deletes its file. */
  public SourceTree with(Map<String, Optional<String>> texts) {
    SortedMap<String, Optional<String>> all = new TreeMap<>(edits);
    all.putAll(texts);
    return new SourceTree(git, root, all);
  }

  /** Links are not followed, so a path below one is missing. */
  public Kind kind(String path) {
    if (edits.containsKey(path)) {
      return edits.get(path).isPresent() ? Kind.FILE : Kind.MISSING;
    }
    return editsBelow(path).values().stream().anyMatch(Optional::isPresent)
        ? Kind.FOLDER
        : entry(path).kind();
  }

  /** Two trees with the same fingerprint of a path have the same content at and below it. */
  public String fingerprint(String path) {
    Hasher edited = Hashing.sha256().newHasher();
    SortedMap<String, Optional<String>> within = new TreeMap<>(editsBelow(path));
    if (edits.containsKey(path)) {
      within.put(path, edits.get(path));
    }
    within.forEach(
        (file, text) -> edited.putString(file + "\0" + text.map(t -> t + "\0").orElse(""), UTF_8));
    Entry entry = entry(path);
    return entry.kind() + entry.id().name() + (within.isEmpty() ? "" : edited.hash());
  }

  /** The files, links and submodules at or below a path, at any depth. */
  public SortedMap<String, Kind> files(String path) {
    SortedMap<String, Kind> files = new TreeMap<>();
    Entry entry = entry(path);
    if (entry.kind() == Kind.FOLDER) {
      try (TreeWalk walk = new TreeWalk(git)) {
        walk.setRecursive(true);
        walk.addTree(entry.id());
        while (walk.next()) {
          files.put(prefix(path) + walk.getPathString(), kindOf(walk.getRawMode(0)));
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    editsBelow(path).keySet().forEach(file -> files.put(file, kind(file)));
    files.put(path, kind(path));
    files.values().removeAll(List.of(Kind.FOLDER, Kind.MISSING));
    return Collections.unmodifiableSortedMap(files);
  }

  /** The files whose content differs from that in another tree. */
  public List<String> differing(SourceTree other) {
    Set<String> files = new TreeSet<>(Sets.union(edits.keySet(), other.edits.keySet()));
    try (TreeWalk walk = new TreeWalk(git)) {
      walk.setRecursive(true);
      walk.setFilter(TreeFilter.ANY_DIFF);
      walk.addTree(root);
      walk.addTree(other.root);
      while (walk.next()) {
        files.add(walk.getPathString());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return files.stream()
        .filter(file ->
            !(edits.containsKey(file) || other.edits.containsKey(file))
                || !text(file).equals(other.text(file)))
        .toList();
  }

  /** The content of a file, or the target of a link; absent for anything else, or if larger. */
  public Optional<byte[]> bytes(String path, int most) {
    if (edits.containsKey(path)) {
      return edits.get(path).map(text -> text.getBytes(UTF_8)).filter(all -> all.length <= most);
    }
    Entry entry = entry(path);
    if (entry.kind() != Kind.FILE && entry.kind() != Kind.LINK) {
      return Optional.empty();
    }
    try {
      ObjectLoader file = git.open(entry.id());
      return file.getSize() > most ? Optional.empty() : Optional.of(file.getBytes(most));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Absent unless it is a file of UTF-8 text of at most a mebibyte. */
  public Optional<String> text(String path) {
    return kind(path) != Kind.FILE
        ? Optional.empty()
        : bytes(path, RepositoryCopy.LARGEST_FILE)
            .filter(bytes -> Utf8.isWellFormed(bytes) && !RawText.isBinary(bytes))
            .map(bytes -> new String(bytes, UTF_8));
  }

  /** The texts of the files whose path and text pass the tests. It walks the tree only once. */
  public SortedMap<String, String> search(Predicate<String> paths, Predicate<String> texts) {
    SortedMap<String, String> found = new TreeMap<>();
    try (TreeWalk walk = new TreeWalk(git)) {
      walk.setRecursive(true);
      walk.addTree(root);
      while (walk.next()) {
        String path = walk.getPathString();
        if (kindOf(walk.getRawMode(0)) == Kind.FILE && paths.test(path)) {
          ObjectLoader file = walk.getObjectReader().open(walk.getObjectId(0));
          if (file.getSize() <= RepositoryCopy.LARGEST_FILE
              && texts.test(new String(file.getCachedBytes(RepositoryCopy.LARGEST_FILE), UTF_8))) {
            text(path).ifPresent(text -> found.put(path, text));
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    found.keySet().removeAll(edits.keySet());
    edits.forEach((path, edited) ->
        edited
            .filter(text -> paths.test(path) && texts.test(text))
            .ifPresent(text -> found.put(path, text)));
    return found;
  }

  private Entry entry(String path) {
    if (path.isEmpty()) {
      return new Entry(Kind.FOLDER, root);
    }
    if (path.replace("/", "").isEmpty()) {
      return new Entry(Kind.MISSING, ObjectId.zeroId());
    }
    try (TreeWalk found = TreeWalk.forPath(git, path, root)) {
      return found == null
          ? new Entry(Kind.MISSING, ObjectId.zeroId())
          : new Entry(kindOf(found.getRawMode(0)), found.getObjectId(0));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private SortedMap<String, Optional<String>> editsBelow(String path) {
    return edits.subMap(prefix(path), prefix(path) + Character.MAX_VALUE);
  }

  private static String prefix(String folder) {
    return folder.isEmpty() ? "" : folder + "/";
  }

  private static Kind kindOf(int mode) {
    return switch (mode & FileMode.TYPE_MASK) {
      case FileMode.TYPE_TREE -> Kind.FOLDER;
      case FileMode.TYPE_SYMLINK -> Kind.LINK;
      case FileMode.TYPE_GITLINK -> Kind.SUBMODULE;
      default -> Kind.FILE;
    };
  }
}
