package dev.tasuki.sandbox.git;

import dev.tasuki.sandbox.git.HostedPullRequest.Check;
import dev.tasuki.sandbox.git.HostedPullRequest.State;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.ObjectId;

/**
 * A repository with its pull requests and rules, which GitHub and GitLab have alike. The public
 * methods are what its users do without the API. Thread-safe.
 */
public final class HostedProject {
  public static final String MAIN = "main";

  /** Ways to merge. A rebase leaves no merge commit. */
  public enum Method {
    MERGE,
    SQUASH,
    REBASE
  }

  /** Why a pull request cannot be merged now. */
  enum Obstacle {
    NOT_OPEN,
    DRAFT,
    CONFLICT,
    REVIEW,
    CHECK
  }

  final String name;
  private final String headsOfRequests;
  private final CommitStore commits = new CommitStore(MAIN);
  private final List<HostedPullRequest> requests = new ArrayList<>();
  private Set<Method> methods = EnumSet.allOf(Method.class);
  private final Set<BranchRule> rules = EnumSet.noneOf(BranchRule.class);
  private boolean guarded;
  private boolean restricted;
  private int reviews;
  private boolean needsCheck;
  private boolean deletesMergedBranches;

  /**
   * An empty one.
   *
   * @param headsOfRequests the reference to the head of a pull request, with %d for its number
   */
  HostedProject(String name, String headsOfRequests) {
    this.name = name;
    this.headsOfRequests = headsOfRequests;
  }

  public CommitStore commits() {
    return commits;
  }

  /** All pull requests, oldest first. */
  public synchronized List<HostedPullRequest> requests() {
    return List.copyOf(requests);
  }

  /** Commits new contents of files, where empty text deletes. A new branch begins at main. */
  public synchronized String commit(
      String branch, String author, String message, Map<String, String> changed) {
    Optional<String> parent = commits.tip(branch).or(() -> commits.tip(MAIN));
    SortedMap<String, String> files = parent.map(commits::files).orElseGet(TreeMap::new);
    files.putAll(changed);
    files.values().removeIf(String::isEmpty);
    String commit = commits.write(files, parent.stream().toList(), author, message);
    commits.point(Constants.R_HEADS + branch, commit);
    followBranches();
    return commit;
  }

  /**
   * From now on main takes no pushes, and a merge needs this many reviews and perhaps the check.
   */
  public synchronized void protect(int requiredReviews, boolean requiredCheck) {
    guarded = true;
    reviews = requiredReviews;
    needsCheck = requiredCheck;
  }

  /** From now on main takes no pushes, and has these rules too. */
  public synchronized void require(BranchRule... more) {
    guarded = true;
    rules.addAll(List.of(more));
  }

  /**
   * Merges the base into the branch of a pull request, or rebases it, as the server's button does.
   */
  public synchronized void updateBranch(int number, String by, boolean rebase) {
    HostedPullRequest request = numbered(number);
    String base = tipOfBase(request);
    String updated =
        rebase
            ? commits.rebased(request.head, base)
            : commits.signed(
                commits.write(
                    commits.merged(request.head, base).orElseThrow(),
                    List.of(request.head, base),
                    by,
                    "Merge branch '%s' into %s".formatted(request.base, request.branch)));
    // An update that leaves the difference as it is dismisses no review.
    List<String> approvers = List.copyOf(request.approvers);
    commits.point(Constants.R_HEADS + request.branch, updated);
    followBranches();
    request.approvers.addAll(approvers);
  }

  /** Pushes a merge of the base to the branch of a pull request, which has exactly these files. */
  public synchronized void pushMerge(int number, String by, Map<String, String> files) {
    HostedPullRequest request = numbered(number);
    commits.point(
        Constants.R_HEADS + request.branch,
        commits.write(files, List.of(request.head, tipOfBase(request)), by, "Merge the base"));
    followBranches();
  }

  /** Takes a pull request out of the merge queue, if it is there. */
  public synchronized void dequeue(int number, String reason) {
    HostedPullRequest request = numbered(number);
    if (request.queued) {
      request.queued = false;
      request.removals.add(reason);
    }
  }

  /** The checks of the merge queue pass, and it merges what it has. */
  public synchronized void runQueue() {
    for (HostedPullRequest request : requests) {
      if (request.queued) {
        var _ = merge(request.number, "merge-queue", Method.SQUASH);
      }
    }
  }

  public synchronized void allowOnly(Method method) {
    methods = EnumSet.of(method);
  }

  /** From now on the token's user is not among those who may merge into main. */
  public synchronized void restrictMerging() {
    guarded = true;
    restricted = true;
  }

  public synchronized void deleteMergedBranches() {
    deletesMergedBranches = true;
  }

  public synchronized HostedPullRequest open(
      String branch, String base, String author, String title, String body) {
    HostedPullRequest request =
        new HostedPullRequest(requests.size() + 1, branch, base, author, title, body);
    requests.add(request);
    followBranches();
    return request;
  }

  public synchronized void approve(int number, String reviewer) {
    numbered(number).approvers.add(reviewer);
  }

  public synchronized void report(int number, Check check) {
    numbered(number).check = check;
  }

  public synchronized void markAsDraft(int number) {
    numbered(number).draft = true;
  }

  public synchronized void retarget(int number, String base) {
    numbered(number).base = base;
  }

  public synchronized void close(int number) {
    dequeue(number, "closed");
    numbered(number).state = State.CLOSED;
  }

  /** Merges whatever the rules say, and returns the new commit of the target branch. */
  public synchronized String merge(int number, String by, Method method) {
    return merge(number, by, method, "");
  }

  /** The same, where a squash has a message of its own unless that is empty. */
  String merge(int number, String by, Method method, String squashed) {
    HostedPullRequest request = numbered(number);
    String commit =
        mergeCommit(request, by, method, squashed.isEmpty() ? request.numberedTitle() : squashed);
    commits.point(Constants.R_HEADS + request.base, commit);
    dequeue(number, "merged");
    request.state = State.MERGED;
    request.merge = Optional.of(new HostedPullRequest.Merge(commit, by, method, Instant.now()));
    if (deletesMergedBranches) {
      commits.delete(request.branch);
    }
    followBranches();
    return commit;
  }

  /** The commit that a merge would give. A rebase of several commits gives only one. */
  String mergeCommit(HostedPullRequest request, String by, Method method, String squashed) {
    String base = tipOfBase(request);
    ObjectId tree = commits.merged(base, request.head).orElseThrow();
    CommitStore.Commit head = commits.history(request.head).getFirst();
    return switch (method) {
      case MERGE ->
          commits.write(
              tree,
              List.of(base, request.head),
              by,
              "Merge pull request #%d from %s%n%n%s"
                  .formatted(request.number, request.branch, request.title));
      case SQUASH -> commits.write(tree, List.of(base), request.author, squashed);
      case REBASE ->
          isBehind(request)
              ? commits.write(tree, List.of(base), head.author(), head.message().strip())
              : request.head;
    };
  }

  /** After branches have changed: an open request follows its branch, and is closed without it. */
  void followBranches() {
    for (HostedPullRequest request : requests) {
      Optional<String> tip = commits.tip(request.branch);
      if (!request.isOpen() || tip.equals(Optional.of(request.head))) {
        continue;
      }
      dequeue(request.number, "branch_changed");
      if (tip.isEmpty()) {
        request.state = State.CLOSED;
        continue;
      }
      request.head = tip.get();
      request.approvers.clear();
      request.check = Check.RUNNING;
      commits.point(headsOfRequests.formatted(request.number), request.head);
    }
  }

  /** All of them, the most basic first. */
  Set<Obstacle> obstacles(HostedPullRequest request) {
    if (!request.isOpen()) {
      return EnumSet.of(Obstacle.NOT_OPEN);
    }
    Set<Obstacle> found = EnumSet.noneOf(Obstacle.class);
    if (request.draft) {
      found.add(Obstacle.DRAFT);
    }
    if (commits.merged(tipOfBase(request), request.head).isEmpty()) {
      found.add(Obstacle.CONFLICT);
    }
    if (protects(request.base) && request.approvers.size() < reviews) {
      found.add(Obstacle.REVIEW);
    }
    if (protects(request.base) && needsCheck && request.check != Check.PASSED) {
      found.add(Obstacle.CHECK);
    }
    return found;
  }

  /** Whether the server knows if it can be merged. It finds out in the background, once asked. */
  boolean isExamined(HostedPullRequest request) {
    return request.examined.equals(List.of(request.head, tipOfBase(request)));
  }

  void examine(HostedPullRequest request) {
    request.examined = List.of(request.head, tipOfBase(request));
  }

  boolean isBehind(HostedPullRequest request) {
    return !commits.descends(request.head, tipOfBase(request));
  }

  /** Whether this request brought the commit into its target branch, or is to. */
  boolean brings(HostedPullRequest request, String commit) {
    if (request.merge.isEmpty()) {
      return request.isOpen()
          && commits.descends(request.head, commit)
          && !commits.descends(tipOfBase(request), commit);
    }
    String merged = request.merge.get().commit();
    String before = commits.history(merged).getFirst().parents().getFirst();
    return commits.descends(merged, commit) && !commits.descends(before, commit);
  }

  Optional<HostedPullRequest> openRequest(String branch, String base) {
    return requests.stream()
        .filter(each -> each.isOpen() && each.branch.equals(branch) && each.base.equals(base))
        .findFirst();
  }

  String tipOfBase(HostedPullRequest request) {
    return commits.tip(request.base).orElseThrow();
  }

  boolean protects(String branch) {
    return guarded && branch.equals(MAIN);
  }

  boolean restrictsMerging(HostedPullRequest request) {
    return restricted && protects(request.base);
  }

  boolean has(BranchRule rule) {
    return rules.contains(rule);
  }

  /** The commits of a pull request that its base lacks. */
  List<CommitStore.Commit> commitsOf(HostedPullRequest request) {
    return commits.beyond(request.head, tipOfBase(request));
  }

  boolean allows(Method method) {
    return methods.contains(method);
  }

  int requiredReviews() {
    return reviews;
  }

  boolean needsCheck() {
    return needsCheck;
  }

  boolean deletesMergedBranches() {
    return deletesMergedBranches;
  }

  private HostedPullRequest numbered(int number) {
    return requests.get(number - 1);
  }
}
