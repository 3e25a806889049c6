package dev.tasuki.activities.git.pull;

import dev.tasuki.activities.git.FixCommits;
import dev.tasuki.activities.git.GitRepositories;
import dev.tasuki.activities.git.RemoteRepository;
import dev.tasuki.activities.git.ShortHash;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.activity.Attempt;
import dev.tasuki.activity.Hand.Outcome;
import dev.tasuki.activity.Prepared;
import dev.tasuki.catalogue.git.GitContracts;
import dev.tasuki.catalogue.git.MergePullRequest;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Merges a pull request at the head, and with the difference, that were approved. */
public record Merging(GitRepositories repositories) {
  /** An approval request has room for 20 lines, and says more than the change. */
  private static final int ROOM = 16;

  public Prepared<MergePullRequest.Output> prepare(
      GitContracts.Branches input, Attempt attempt, MergeProof proof) {
    RemoteRepository repository = repositories.named(input.repository(), attempt.call().target());
    MergeState state = MergeState.of(repository, input);
    // A squash that was broken off leaves its change in the base, and its pull request open.
    boolean squashed = state.standing() == MergeState.Standing.NEEDLESS && attempt.sentBefore();
    if (state.standing() == MergeState.Standing.MERGED || squashed) {
      return merged(repository, state, input, attempt);
    }
    repository.checkMayChange(input.base());
    MergeState.Change change =
        state
            .change()
            .orElseThrow(() -> new RunbookException(RunbookError.TARGET_INVALID, state.summary()));
    MergeProof.Shown shown = proof.of(repository, change.base(), change.merged());
    List<Text> effects = new ArrayList<>(shown.effects());
    effects.addFirst(
        Text.of("git.merges", state.request().url(), ShortHash.of(state.head()), input.base()));
    effects.addAll(change.difference().shown(ROOM - effects.size()));
    Map<String, Object> facts = new TreeMap<>(shown.facts());
    facts.put(GitContracts.REPOSITORY, repository.identity());
    facts.put(MergePullRequest.HEAD, state.head());
    facts.put(GitContracts.DIFFERENCE, change.difference().digest());
    return Prepared.change(facts, effects, () -> merge(repository, state, input, attempt));
  }

  /** No merge is sent any more, so nothing is left to approve. */
  private static Prepared<MergePullRequest.Output> merged(
      RemoteRepository repository, MergeState state, GitContracts.Branches input, Attempt attempt) {
    Map<String, Object> approved = attempt.call().approvedFacts().orElseGet(TreeMap::new);
    boolean ours = attempt.sentBefore();
    if (state.request().state() == PullRequest.State.MERGED) {
      return Prepared.nothing(
          approved,
          List.of(state.summary()),
          new MergePullRequest.Output(ours, state.request().mergeCommit()),
          ours);
    }
    MergePullRequest.Output output =
        new MergePullRequest.Output(ours, repository.work(copy -> copy.head(input.base()).name()));
    return Prepared.inSteps(
        approved,
        () -> List.of(state.summary(), Text.of("git.closes", state.request().url())),
        () -> {
          if (state.request().state() == PullRequest.State.OPEN) {
            Forge.of(repository).close(state.request(), attempt);
          }
          return new Outcome<>(output, ours);
        });
  }

  private static MergePullRequest.Output merge(
      RemoteRepository repository, MergeState state, GitContracts.Branches input, Attempt attempt) {
    if (state.standing() == MergeState.Standing.WAITING) {
      throw new RunbookException(RunbookError.TARGET_TRANSIENT, state.summary());
    }
    Forge forge = Forge.of(repository);
    String details =
        repository.work(copy -> copy.commit(state.head()).map(FixCommits::details).orElse(""));
    attempt.sending();
    try {
      forge.merge(state.request(), state.head(), details, attempt);
    } catch (SystemFailure e) {
      // If a branch has just moved, the next attempt compares it with what was approved.
      if (e.is(RunbookError.TARGET_CONFLICT)
          || (e.is(RunbookError.TARGET_INVALID)
              && e.how().message().matches("(?is).*\\btry\\b.*\\bagain\\b.*"))) {
        throw new RunbookException(RunbookError.TARGET_TRANSIENT, e.how().text());
      }
      throw e;
    }
    return SystemFailure.afterChange(
        () -> {
          String commit =
              forge.find(input.base(), input.branch()).map(PullRequest::mergeCommit).orElse("");
          if (commit.isEmpty()) {
            throw new RunbookException(
                RunbookError.TARGET_TRANSIENT,
                Text.of("git.waiting", state.request().url(), Text.of("git.awaits-server")));
          }
          return new MergePullRequest.Output(true, commit);
        });
  }
}
