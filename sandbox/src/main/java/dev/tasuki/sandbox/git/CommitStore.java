package dev.tasuki.sandbox.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.eclipse.jgit.dircache.DirCache;
import org.eclipse.jgit.dircache.DirCacheBuilder;
import org.eclipse.jgit.dircache.DirCacheEntry;
import org.eclipse.jgit.internal.storage.dfs.DfsRepositoryDescription;
import org.eclipse.jgit.internal.storage.dfs.InMemoryRepository;
import org.eclipse.jgit.lib.CommitBuilder;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectInserter;
import org.eclipse.jgit.lib.PersonIdent;
import org.eclipse.jgit.lib.Ref;
import org.eclipse.jgit.lib.RefUpdate;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.merge.MergeStrategy;
import org.eclipse.jgit.merge.ThreeWayMerger;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.revwalk.RevWalk;
import org.eclipse.jgit.treewalk.TreeWalk;

/** The commits and references of one repository, in memory. All of its files are text. */
public final class CommitStore {
  private final Repository git = new InMemoryRepository(new DfsRepositoryDescription("fake"));

  private final Set<String> signed = ConcurrentHashMap.newKeySet();

  /** What a commit says of itself. */
  public record Commit(String id, String author, String message, List<String> parents) {}

  CommitStore(String defaultBranch) {
    unchecked(() -> git.updateRef(Constants.HEAD).link(Constants.R_HEADS + defaultBranch));
  }

  Repository git() {
    return git;
  }

  /** The names of all branches, in alphabetical order. */
  public List<String> branches() {
    return unchecked(() -> git.getRefDatabase().getRefsByPrefix(Constants.R_HEADS)).stream()
        .map(ref -> Repository.shortenRefName(ref.getName()))
        .sorted()
        .toList();
  }

  /** The newest commit of a branch, if there is such a branch. */
  public Optional<String> tip(String branch) {
    return unchecked(() -> Optional.ofNullable(git.exactRef(Constants.R_HEADS + branch)))
        .map(Ref::getObjectId)
        .map(ObjectId::name);
  }

  /** The content of each file of a commit, by its path. */
  public SortedMap<String, String> files(String commit) {
    return unchecked(() -> {
      SortedMap<String, String> files = new TreeMap<>();
      try (TreeWalk walk = new TreeWalk(git)) {
        walk.addTree(parse(commit).getTree());
        walk.setRecursive(true);
        while (walk.next()) {
          files.put(
              walk.getPathString(), new String(git.open(walk.getObjectId(0)).getBytes(), UTF_8));
        }
      }
      return files;
    });
  }

  /** This commit and all that it descends from, newest first. */
  public List<Commit> history(String commit) {
    return unchecked(() -> {
      List<Commit> history = new ArrayList<>();
      try (RevWalk walk = new RevWalk(git)) {
        walk.sort(org.eclipse.jgit.revwalk.RevSort.TOPO);
        walk.markStart(walk.parseCommit(ObjectId.fromString(commit)));
        for (RevCommit each : walk) {
          history.add(
              new Commit(
                  each.name(),
                  each.getAuthorIdent().getName(),
                  each.getFullMessage(),
                  Stream.of(each.getParents()).map(RevCommit::name).toList()));
        }
      }
      return history;
    });
  }

  boolean descends(String commit, String ancestor) {
    return history(commit).stream().anyMatch(each -> each.id().equals(ancestor));
  }

  /** Whether the server has made and signed it. */
  public boolean isSigned(String commit) {
    return signed.contains(commit);
  }

  /** Notes that the server has signed a commit, and returns it. */
  String signed(String commit) {
    signed.add(commit);
    return commit;
  }

  /** The commits that one has and the other lacks, newest first. */
  List<Commit> beyond(String commit, String base) {
    Set<Commit> known = Set.copyOf(history(base));
    return history(commit).stream().filter(each -> !known.contains(each)).toList();
  }

  /** Makes each commit again on top of the base, with its author and message. */
  String rebased(String head, String base) {
    String tip = base;
    for (Commit each : beyond(head, base).reversed()) {
      if (each.parents().size() == 1) {
        String onto = tip;
        tip = unchecked(() -> picked(parse(each.id()), onto));
      }
    }
    return tip;
  }

  private String picked(RevCommit commit, String onto) throws IOException {
    ThreeWayMerger merger = MergeStrategy.RECURSIVE.newMerger(git, true);
    merger.setBase(commit.getParent(0));
    ForgeCall.check(merger.merge(ObjectId.fromString(onto), commit), 409, "Rebase failed");
    return write(
        merger.getResultTreeId(), List.of(onto), commit.getAuthorIdent(), commit.getFullMessage());
  }

  /** Stores a commit that has these files and no others. */
  String write(Map<String, String> files, List<String> parents, String author, String message) {
    ObjectId tree =
        unchecked(() -> {
          try (ObjectInserter inserter = git.newObjectInserter()) {
            DirCache index = DirCache.newInCore();
            DirCacheBuilder builder = index.builder();
            for (Map.Entry<String, String> file : files.entrySet()) {
              DirCacheEntry entry = new DirCacheEntry(file.getKey());
              entry.setFileMode(FileMode.REGULAR_FILE);
              entry.setObjectId(
                  inserter.insert(Constants.OBJ_BLOB, file.getValue().getBytes(UTF_8)));
              builder.add(entry);
            }
            builder.finish();
            ObjectId written = index.writeTree(inserter);
            inserter.flush();
            return written;
          }
        });
    return write(tree, parents, author, message);
  }

  String write(ObjectId tree, List<String> parents, String author, String message) {
    PersonIdent person =
        new PersonIdent(author, author + "@example.com", Instant.now(), ZoneOffset.UTC);
    return write(tree, parents, person, message + "\n");
  }

  private String write(ObjectId tree, List<String> parents, PersonIdent person, String message) {
    CommitBuilder commit = new CommitBuilder();
    commit.setTreeId(tree);
    commit.setParentIds(parents.stream().map(ObjectId::fromString).toList());
    commit.setAuthor(person);
    commit.setCommitter(person);
    commit.setMessage(message);
    return unchecked(() -> {
      try (ObjectInserter inserter = git.newObjectInserter()) {
        ObjectId id = inserter.insert(commit);
        inserter.flush();
        return id.name();
      }
    });
  }

  /** The tree that has the changes of both commits; empty if they conflict. */
  Optional<ObjectId> merged(String ours, String theirs) {
    ThreeWayMerger merger = MergeStrategy.RECURSIVE.newMerger(git, true);
    boolean clean =
        unchecked(() -> merger.merge(ObjectId.fromString(ours), ObjectId.fromString(theirs)));
    return clean ? Optional.of(merger.getResultTreeId()) : Optional.empty();
  }

  /** Makes a reference, such as {@code refs/heads/main}, point at a commit. */
  void point(String reference, String commit) {
    RefUpdate update = unchecked(() -> git.updateRef(reference));
    update.setNewObjectId(ObjectId.fromString(commit));
    unchecked(update::forceUpdate);
  }

  void delete(String branch) {
    RefUpdate update = unchecked(() -> git.updateRef(Constants.R_HEADS + branch));
    update.setForceUpdate(true);
    unchecked(() -> update.delete());
  }

  private RevCommit parse(String commit) throws IOException {
    return git.parseCommit(ObjectId.fromString(commit));
  }

  interface Access<T> {
    T get() throws IOException;
  }

  static <T> T unchecked(Access<T> access) {
    try {
      return access.get();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
