package dev.tasuki.starter.library.git;

import dev.tasuki.runbook.library.BranchFiles;
import dev.tasuki.values.yaml.PackedFolder.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eclipse.jgit.errors.TooLargeObjectInPackException;
import org.eclipse.jgit.internal.storage.dfs.DfsBlockCache;
import org.eclipse.jgit.internal.storage.dfs.DfsBlockCacheConfig;
import org.eclipse.jgit.internal.storage.dfs.DfsRepositoryDescription;
import org.eclipse.jgit.internal.storage.dfs.InMemoryRepository;
import org.eclipse.jgit.lib.EmptyProgressMonitor;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectInserter;
import org.eclipse.jgit.lib.ObjectLoader;
import org.eclipse.jgit.transport.PackParser;
import org.eclipse.jgit.treewalk.TreeWalk;

/** One commit in memory. It notes the files that are asked for and have not been fetched yet. */
final class FetchedCommit implements BranchFiles.Tree, AutoCloseable {
  private static final Duration LONGEST_UNPACKING = Duration.ofSeconds(30);

  static {
    // The packs are in memory anyway, and the usual 32 MiB would stay in use after the commit.
    DfsBlockCache.reconfigure(new DfsBlockCacheConfig().setBlockLimit(1 << 20));
  }

  private final InMemoryRepository git = new InMemoryRepository(new DfsRepositoryDescription());
  private final ObjectId commit;
  private final int largestObject;
  private final Set<ObjectId> missing = new HashSet<>();

  FetchedCommit(ObjectId commit, int largestObject) {
    this.commit = commit;
    this.largestObject = largestObject;
  }

  void add(InputStream pack) throws IOException {
    try (ObjectInserter inserter = git.newObjectInserter()) {
      PackParser parser = inserter.newPackParser(pack);
      parser.setMaxObjectSizeLimit(largestObject);
      var _ = parser.parse(new Deadline(System.nanoTime() + LONGEST_UNPACKING.toNanos()));
      inserter.flush();
    } catch (TooLargeObjectInPackException | UncheckedIOException e) {
      throw (IOException) new GitHttp.TooLargeException().initCause(e);
    }
  }

  /** The files that were asked for in vain since the last call. */
  List<ObjectId> takeMissing() {
    List<ObjectId> taken = List.copyOf(missing);
    missing.clear();
    return taken;
  }

  @Override
  public List<BranchFiles.Entry> list(String path, int most) throws IOException {
    ObjectId root = git.parseCommit(commit).getTree();
    if (path.equals(".")) {
      return below(root, "", most);
    }
    try (TreeWalk found = TreeWalk.forPath(git, path, root)) {
      if (found == null) {
        return List.of();
      }
      return found.isSubtree()
          ? below(found.getObjectId(0), path + "/", most)
          : List.of(entry(path, found));
    }
  }

  private List<BranchFiles.Entry> below(ObjectId tree, String prefix, int most) throws IOException {
    List<BranchFiles.Entry> entries = new ArrayList<>();
    try (TreeWalk walk = new TreeWalk(git)) {
      walk.addTree(tree);
      // A few trees that name each other many times unfold to billions of empty folders.
      int folders = 0;
      while (entries.size() < most && walk.next()) {
        if (!walk.isSubtree()) {
          entries.add(entry(prefix + walk.getPathString(), walk));
        } else if (++folders < most && walk.getPathLength() < 1_000) {
          walk.enterSubtree();
        } else {
          throw new GitHttp.TooLargeException();
        }
      }
    }
    return entries;
  }

  private BranchFiles.Entry entry(String path, TreeWalk at) {
    ObjectId id = at.getObjectId(0);
    return new BranchFiles.Entry(path, Kind.ofGitMode(at.getRawMode(0)), most -> content(id, most));
  }

  private Optional<byte[]> content(ObjectId id, int most) throws IOException {
    if (!git.getObjectDatabase().has(id)) {
      missing.add(id);
      return Optional.empty();
    }
    ObjectLoader file = git.open(id);
    return file.getSize() > most ? Optional.empty() : Optional.of(file.getBytes(most));
  }

  @Override
  public void close() {
    git.close();
  }

  /** A small pack can take very long to unpack. */
  private static final class Deadline extends EmptyProgressMonitor {
    private final long nanos;

    Deadline(long nanos) {
      this.nanos = nanos;
    }

    @Override
    public void update(int completed) {
      if (System.nanoTime() - nanos > 0) {
        throw new UncheckedIOException(new IOException("unpacking takes too long"));
      }
    }
  }
}
