package dev.tasuki.activities.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Throwables;
import com.google.common.base.Utf8;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.configuration.systems.DeclaredRepository;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.eclipse.jgit.diff.DiffEntry;
import org.eclipse.jgit.diff.RawText;
import org.eclipse.jgit.errors.TransportException;
import org.eclipse.jgit.internal.storage.dfs.DfsRepositoryDescription;
import org.eclipse.jgit.internal.storage.dfs.InMemoryRepository;
import org.eclipse.jgit.lib.AbbreviatedObjectId;
import org.eclipse.jgit.lib.AnyObjectId;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.NullProgressMonitor;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectLoader;
import org.eclipse.jgit.lib.ObjectReader;
import org.eclipse.jgit.lib.Ref;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.revwalk.RevWalk;
import org.eclipse.jgit.transport.FetchConnection;
import org.eclipse.jgit.transport.RefSpec;
import org.eclipse.jgit.transport.RemoteRefUpdate;
import org.eclipse.jgit.transport.TagOpt;
import org.eclipse.jgit.transport.Transport;
import org.eclipse.jgit.treewalk.EmptyTreeIterator;
import org.eclipse.jgit.treewalk.TreeWalk;
import org.eclipse.jgit.treewalk.filter.TreeFilter;
import org.eclipse.jgit.util.FS;
import org.jspecify.annotations.Nullable;

/**
 * The last commits of some branches, in memory. Any thread may read what has been fetched, but only
 * the holder of the repository's lock may fetch or push.
 */
public final class RepositoryCopy {
  /** How many commits of a branch are fetched, until an earlier one is needed. */
  private static final int FIRST_DEPTH = 200;

  private static final int GREATEST_DEPTH = 20_000;

  static final int LARGEST_FILE = 1 << 20;

  private static final Pattern BAD_PATH =
      Pattern.compile("(?i)(?:^|/)(?:\\.git|git~1)?[. ]*(?:/|$)|[\\\\\\p{C}]");

  static {
    NoMachineSettings.install();
  }

  private final DeclaredRepository declared;
  private final SmartHttp http;
  private final InMemoryRepository git;
  private final Map<String, Integer> deepened = new HashMap<>();

  /** Every fetch asks for this many commits, because a shallower one would cut the history. */
  private volatile int depth = FIRST_DEPTH;

  RepositoryCopy(DeclaredRepository declared, SmartHttp http) throws IOException {
    this.declared = declared;
    this.http = http;
    this.git =
        new InMemoryRepository.Builder()
            .setRepositoryDescription(new DfsRepositoryDescription(declared.name()))
            .setFS(FS.DETECTED)
            .build();
  }

  public DeclaredRepository declared() {
    return declared;
  }

  public Repository git() {
    return git;
  }

  long bytesFetched() {
    return http.bytesFetched();
  }

  public String defaultBranch() throws IOException {
    try (Transport transport = http.open(git, Optional.empty());
        FetchConnection connection = transport.openFetch(List.of(), Constants.HEAD)) {
      Ref head = connection.getRef(Constants.HEAD);
      if (head == null || !head.isSymbolic()) {
        throw new RunbookException(
            RunbookError.TARGET_NOT_FOUND,
            Text.of("git.no-branch", declared.project(), Constants.HEAD));
      }
      return Repository.shortenRefName(head.getTarget().getName());
    }
  }

  /** The head of a branch as the server has it now; absent if it has no such branch. */
  public Optional<RevCommit> find(String branch) throws IOException {
    return reference(Constants.R_HEADS + branch);
  }

  /** The commit of a full reference, such as a tag, as the server has it now. */
  public Optional<RevCommit> reference(String name) throws IOException {
    if (!Repository.isValidRefName(name)) {
      return Optional.empty();
    }
    Ref remote;
    try (Transport transport = http.open(git, Optional.empty());
        FetchConnection connection = transport.openFetch(List.of(specOf(name)))) {
      remote = connection.getRef(name);
    }
    if (remote != null && !git.getObjectDatabase().has(remote.getObjectId())) {
      remote = fetch(name, depth);
    }
    return remote == null ? Optional.empty() : Optional.of(git.parseCommit(remote.getObjectId()));
  }

  /** Fetches earlier commits of a branch. Returns false if it has all that will be kept. */
  public boolean deepen(String branch) throws IOException {
    int wanted = Math.max(depth, 10 * deepened.getOrDefault(branch, FIRST_DEPTH));
    if (wanted > GREATEST_DEPTH) {
      return false;
    }
    boolean found = fetch(Constants.R_HEADS + branch, wanted) != null;
    // Only now: a history that is too large to fetch must not break every later fetch.
    deepened.put(branch, wanted);
    depth = wanted;
    return found;
  }

  /** The same as {@link #commit}, for one that may be earlier on the branch than was fetched. */
  public Optional<RevCommit> commitOn(String branch, String hash) throws IOException {
    Optional<RevCommit> commit = commit(hash);
    while (commit.isEmpty() && AbbreviatedObjectId.isId(hash) && deepen(branch)) {
      commit = commit(hash);
    }
    return commit;
  }

  private @Nullable Ref fetch(String name, int commits) throws IOException {
    try (Transport transport = http.open(git, Optional.empty())) {
      transport.setDepth(commits);
      transport.setTagOpt(TagOpt.NO_TAGS);
      return transport
          .fetch(NullProgressMonitor.INSTANCE, List.of(specOf(name)))
          .getAdvertisedRef(name);
    }
  }

  private static RefSpec specOf(String name) {
    return new RefSpec("+" + name + ":" + name);
  }

  /** How many commits of a branch it has at most. */
  public int depth() {
    return depth;
  }

  public SourceTree tree(RevCommit commit) {
    return new SourceTree(git, commit.getTree());
  }

  /** The same for a branch that must be there. */
  public RevCommit head(String branch) throws IOException {
    return find(branch)
        .orElseThrow(() ->
            new RunbookException(
                RunbookError.TARGET_NOT_FOUND,
                Text.of("git.no-branch", declared.project(), branch)));
  }

  /** One of the commits that were fetched, by its hash or the beginning of that. */
  public Optional<RevCommit> commit(String hash) throws IOException {
    if (!AbbreviatedObjectId.isId(hash)) {
      return Optional.empty();
    }
    try (ObjectReader reader = git.newObjectReader()) {
      for (ObjectId id : reader.resolve(AbbreviatedObjectId.fromString(hash))) {
        if (reader.has(id) && reader.open(id).getType() == Constants.OBJ_COMMIT) {
          return Optional.of(git.parseCommit(id));
        }
      }
    }
    return Optional.empty();
  }

  /** The commit before it on its branch; absent for the first one that was fetched. */
  public Optional<RevCommit> parent(RevCommit commit) throws IOException {
    // The oldest commit that was fetched has no parents, until more are fetched.
    RevCommit read = commit.getParentCount() == 0 ? git.parseCommit(commit.copy()) : commit;
    return read.getParentCount() == 0 || !git.getObjectDatabase().has(read.getParent(0))
        ? Optional.empty()
        : Optional.of(git.parseCommit(read.getParent(0).copy()));
  }

  /** Whether a commit is the other or comes after it. */
  public boolean contains(RevCommit later, RevCommit earlier) throws IOException {
    try (RevWalk walk = new RevWalk(git)) {
      return walk.isMergedInto(walk.parseCommit(earlier), walk.parseCommit(later));
    }
  }

  /** The files that differ between two trees, of which the first may be absent. */
  public List<DiffEntry> changes(@Nullable AnyObjectId from, AnyObjectId to) throws IOException {
    try (TreeWalk walk = new TreeWalk(git)) {
      walk.setRecursive(true);
      walk.setFilter(TreeFilter.ANY_DIFF);
      if (from == null) {
        walk.addTree(new EmptyTreeIterator());
      } else {
        walk.addTree(from);
      }
      walk.addTree(to);
      return DiffEntry.scan(walk);
    }
  }

  public static String path(DiffEntry change) {
    return change.getChangeType() == DiffEntry.ChangeType.DELETE
        ? change.getOldPath()
        : change.getNewPath();
  }

  public List<String> files(RevCommit commit) throws IOException {
    return changes(null, commit.getTree()).stream().map(RepositoryCopy::path).toList();
  }

  /** Refuses a path that could lead out of its folder, or that Git would not check out. */
  static void checkPath(String path) {
    if (BAD_PATH.matcher(path).find()) {
      throw new RunbookException(
          RunbookError.INPUT_INVALID, Text.of("git.bad-path", OutsideText.line(path, 400)));
    }
  }

  FileMode mode(AnyObjectId tree, String path) throws IOException {
    try (TreeWalk found = TreeWalk.forPath(git, path, tree)) {
      return found == null ? FileMode.MISSING : found.getFileMode(0);
    }
  }

  /** Absent only if nothing is there. Throws {@code TARGET_INVALID} for what cannot be read. */
  Optional<String> textIfPresent(AnyObjectId tree, String path) throws IOException {
    for (int slash = path.indexOf('/'); slash > 0; slash = path.indexOf('/', slash + 1)) {
      FileMode above = mode(tree, path.substring(0, slash));
      if (!above.equals(FileMode.TREE) && !above.equals(FileMode.MISSING)) {
        throw new RunbookException(
            RunbookError.TARGET_INVALID, Text.of("git.no-folder", path.substring(0, slash)));
      }
    }
    Optional<String> text = text(tree, path);
    if (text.isEmpty() && !mode(tree, path).equals(FileMode.MISSING)) {
      throw new RunbookException(RunbookError.TARGET_INVALID, Text.of("git.no-text", path));
    }
    return text;
  }

  /** Absent unless it is a file of UTF-8 text of at most a mebibyte. */
  public Optional<String> text(AnyObjectId tree, String path) throws IOException {
    try (TreeWalk found = TreeWalk.forPath(git, path, tree)) {
      if (found == null || (found.getRawMode(0) & FileMode.TYPE_MASK) != FileMode.TYPE_FILE) {
        return Optional.empty();
      }
      ObjectLoader file = git.open(found.getObjectId(0));
      if (file.getSize() > LARGEST_FILE) {
        return Optional.empty();
      }
      byte[] bytes = file.getBytes();
      return Utf8.isWellFormed(bytes) && !RawText.isBinary(bytes)
          ? Optional.of(new String(bytes, UTF_8))
          : Optional.empty();
    }
  }

  /**
   * Moves a branch of the server, on the condition that it is where it is expected.
   *
   * @param from the zero id for a new branch
   * @param to the zero id to delete it
   */
  public void push(String branch, ObjectId from, ObjectId to, Attempt attempt) throws IOException {
    RemoteRefUpdate update =
        new RemoteRefUpdate(
            git,
            to.equals(ObjectId.zeroId()) ? null : to.name(),
            Constants.R_HEADS + branch,
            true,
            null,
            from);
    String messages;
    try (Transport transport = http.open(git, Optional.of(attempt))) {
      messages = transport.push(NullProgressMonitor.INSTANCE, List.of(update)).getMessages();
    }
    if (EnumSet.of(
            RemoteRefUpdate.Status.OK,
            RemoteRefUpdate.Status.UP_TO_DATE,
            RemoteRefUpdate.Status.NON_EXISTING)
        .contains(update.getStatus())) {
      return;
    }
    // Only the messages of the server's hooks name the rule.
    String status = Objects.requireNonNullElse(update.getMessage(), update.getStatus().name());
    throw refusal(branch, from, messages.isBlank() ? status : messages);
  }

  /** Each server has its own words for a branch that moved while the push was on its way. */
  RunbookException refusal(String branch, ObjectId from, String said) throws IOException {
    if (!find(branch).map(RevCommit::name).orElse(ObjectId.zeroId().name()).equals(from.name())) {
      return new RunbookException(
          RunbookError.TARGET_TRANSIENT, Text.of("git.moved", declared.project(), branch));
    }
    String line = OutsideText.line(Masks.over(http.withoutSecrets(said)), 500);
    return new RunbookException(
        RunbookError.TARGET_DENIED, Text.of("git.push-refused", declared.project(), branch, line));
  }

  /** A commit that may be on no branch any more; absent if the server no longer has it. */
  public Optional<RevCommit> fetchCommit(String hash) throws IOException {
    if (ObjectId.isId(hash) && commit(hash).isEmpty()) {
      try (Transport transport = http.open(git, Optional.empty())) {
        transport.setDepth(depth);
        transport.setTagOpt(TagOpt.NO_TAGS);
        transport.fetch(NullProgressMonitor.INSTANCE, List.of(new RefSpec(hash)));
      } catch (TransportException e) {
        // Only a failure of the request itself has such a cause.
        if (Throwables.getCausalChain(e).stream().anyMatch(RuntimeException.class::isInstance)) {
          throw e;
        }
      }
    }
    return commit(hash);
  }
}
