package dev.tasuki.activities.git.pull;

import dev.tasuki.activities.git.BranchUpdates;
import dev.tasuki.activities.git.GitRepositories;
import dev.tasuki.activities.git.RemoteRepository;
import dev.tasuki.activities.handler.ActionHandler.Outcome;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.catalogue.git.GitContracts;
import dev.tasuki.catalogue.git.MergePullRequest;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eclipse.jgit.revwalk.RevCommit;

/**
 * Merges a pull request at the head, and with the difference, that were approved. A handler that
 * uses it must be a {@code CleaningHandler}, so that an abort leaves the merge queue.
 */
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
    Function<Map<String, Object>, QueuedMerge> queued =
        facts ->
            new QueuedMerge(
                repository,
                input,
                Forge.of(repository).queue(state.request()).orElseThrow(),
                attempt,
                now -> areSame(facts, preview(repository, now, input, attempt, proof).facts()));
    Supplier<MergeProof.Shown> preview = () -> preview(repository, state, input, attempt, proof);
    if (wasEnqueued(repository, state, attempt)) {
      // The waiting compares the facts, because it has to leave the queue before anybody is asked.
      MergeProof.Shown shown =
          attempt
              .call()
              .approvedFacts()
              .map(facts -> new MergeProof.Shown(facts, List.of()))
              .orElseGet(preview);
      return Prepared.change(
          shown.facts(),
          shown.effects(),
          () -> queued.apply(shown.facts()).await(state.request().url()));
    }
    MergeProof.Shown shown = preview.get();
    MergeSender sender = new MergeSender(repository, input, state, attempt);
    return Prepared.change(
        shown.facts(), shown.effects(), () -> sender.send(() -> queued.apply(shown.facts())));
  }

  /** Takes the pull request out of the merge queue, if it is still there. */
  public void leaveQueue(GitContracts.Branches input, Attempt attempt) {
    RemoteRepository repository = repositories.named(input.repository(), attempt.call().target());
    repository.checkMayChange(input.base());
    Forge forge = Forge.of(repository);
    forge
        .find(input.base(), input.branch())
        .flatMap(forge::queue)
        .filter(queue -> queue.place().inside())
        .ifPresent(MergeQueue::remove);
  }

  private static boolean wasEnqueued(
      RemoteRepository repository, MergeState state, Attempt attempt) {
    MergeNotes notes = new MergeNotes(attempt);
    return notes.mayHaveEnqueued()
        && notes.hasEnqueued(Forge.of(repository).queue(state.request()).orElseThrow().place());
  }

  private static MergeProof.Shown preview(
      RemoteRepository repository,
      MergeState state,
      GitContracts.Branches input,
      Attempt attempt,
      MergeProof proof) {
    MergeState.Change change =
        state
            .change()
            .orElseThrow(() -> new RunbookException(RunbookError.TARGET_INVALID, state.summary()));
    MergeProof.Shown shown = proof.of(repository, change.base(), change.merged());
    List<Text> effects = new ArrayList<>(shown.effects());
    effects.addFirst(change.plan().headline(state.request().url(), state.head(), input.base()));
    effects.addAll(change.plan().notes(input.base()));
    effects.addAll(change.difference().shown(ROOM - effects.size()));
    Map<String, Object> facts = new TreeMap<>(shown.facts());
    facts.put(GitContracts.REPOSITORY, repository.identity());
    facts.put(MergePullRequest.HEAD, head(repository, state, input, attempt));
    facts.put(GitContracts.DIFFERENCE, change.difference().digest());
    return new MergeProof.Shown(facts, effects);
  }

  /** The approved head stands for every head that only updates from the base have made of it. */
  private static String head(
      RemoteRepository repository, MergeState state, GitContracts.Branches input, Attempt attempt) {
    String approved = new MergeNotes(attempt).approvedHead().orElse(state.head());
    boolean stands =
        approved.equals(state.head())
            || repository.work(copy -> {
              BranchUpdates updates = new BranchUpdates(copy, copy.head(input.base()));
              Optional<RevCommit> now = copy.fetchCommit(state.head());
              return now.isPresent() && updates.leadFrom(approved, now.get());
            });
    return stands ? approved : state.head();
  }

  private static boolean areSame(Map<String, Object> approved, Map<String, Object> found) {
    Map<String, Object> bound = new TreeMap<>(found);
    bound.keySet().retainAll(approved.keySet());
    return Json.digest(new TreeMap<>(approved)).equals(Json.digest(bound));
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
}
