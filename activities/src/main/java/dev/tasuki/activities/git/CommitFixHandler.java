package dev.tasuki.activities.git;

import com.google.common.collect.Maps;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.catalogue.git.CommitFix;
import dev.tasuki.catalogue.git.Exclusion;
import dev.tasuki.catalogue.git.FileEdit;
import dev.tasuki.catalogue.git.GitContracts;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.revwalk.RevCommit;

/**
 * Pushes a new branch with the commit of a fix.
 *
 * @param excluding gives the new texts of the files that exclusions change
 */
public record CommitFixHandler(
    GitRepositories repositories,
    InstantSource clock,
    BiFunction<List<Exclusion>, SourceTree, Map<String, String>> excluding)
    implements PreparingHandler<CommitFix.Input, CommitFix.Output> {
  /** Somebody may have pushed on top of what a lost attempt made. */
  private static final int SEARCHED = 20;

  @Override
  public Prepared<CommitFix.Output> prepare(CommitFix.Input input, Attempt attempt) {
    if (!hasOneChange(input)) {
      throw new RunbookException(RunbookError.INPUT_INVALID, Text.of("git.nothing-given"));
    }
    RemoteRepository repository = repositories.named(input.repository(), attempt.call().target());
    return repository.work(copy -> prepare(input, attempt, repository, copy));
  }

  private Prepared<CommitFix.Output> prepare(
      CommitFix.Input input, Attempt attempt, RemoteRepository repository, RepositoryCopy copy)
      throws IOException {
    RevCommit head = copy.head(input.base());
    Optional<RevCommit> present = copy.find(input.branch());
    if (present.isPresent()) {
      RevCommit own = own(copy, present.get(), input, attempt);
      if (FixCommits.isOtherChange(own, change(input))) {
        throw new RunbookException(
            RunbookError.TARGET_INVALID, Text.of("git.branch-used", input.branch()));
      }
      TreeDifference made =
          TreeDifference.between(copy, copy.parent(own).orElseThrow().getTree(), own.getTree());
      return Prepared.nothing(
          facts(repository, made),
          made.shown(),
          new CommitFix.Output(own.name(), FixCommits.subject(own)),
          true);
    }
    ObjectId fixed = tree(copy, head, input).orRefuse();
    ObjectId tree =
        new TreeEdits(copy)
            .write(
                fixed,
                Maps.transformValues(
                    excluding.apply(input.exclusions(), new SourceTree(copy.git(), fixed)),
                    Optional::of))
            .orRefuse();
    TreeDifference difference = TreeDifference.between(copy, head.getTree(), tree);
    if (difference.isEmpty()) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID, Text.of("git.needless", input.base()));
    }
    ObjectId commit =
        new TreeEdits(copy).commit(tree, head, message(copy, input, attempt), clock.instant());
    CommitFix.Output output =
        new CommitFix.Output(
            commit.name(), FixCommits.subject(copy.commit(commit.name()).orElseThrow()));
    List<Text> effects = new ArrayList<>(difference.shown());
    if (difference.partial() && !input.edits().isEmpty()) {
      effects.addFirst(Text.of("git.diff-partial", "edits"));
    }
    effects.addFirst(Text.of("git.creates", input.branch(), repository.declared().project()));
    // The repository may have begun another copy by now, which lacks the commit.
    return Prepared.change(
        facts(repository, difference),
        effects,
        () ->
            repository.work(_ -> {
              checkApproved(input, repository, attempt);
              return new CommitFix.Output(
                  repository.publish(copy, input.branch(), commit, attempt), output.subject());
            }));
  }

  private static NewTree tree(RepositoryCopy copy, RevCommit head, CommitFix.Input input)
      throws IOException {
    TreeEdits edits = new TreeEdits(copy);
    if (!input.edits().isEmpty()) {
      return edits.apply(head, input.edits());
    }
    if (!input.splices().isEmpty()) {
      return spliced(copy, head, input);
    }
    if (input.revert().isEmpty()) {
      return edits.set(head, input.file(), input.field(), input.from(), input.to());
    }
    Optional<RevCommit> faulty = copy.commitOn(input.base(), input.revert());
    return faulty.isPresent()
        ? edits.revert(head, faulty.get())
        : new NewTree.Stuck(
            Text.of("git.not-on-branch", ShortHash.of(input.revert()), copy.depth()));
  }

  private static NewTree spliced(RepositoryCopy copy, RevCommit head, CommitFix.Input input)
      throws IOException {
    Optional<RevCommit> at = copy.commitOn(input.base(), input.at());
    if (at.isEmpty() || !copy.contains(head, at.get())) {
      return new NewTree.Stuck(
          Text.of("git.not-on-branch", ShortHash.of(input.at()), copy.depth()));
    }
    return new TreeEdits(copy)
        .rewrite(
            head,
            at.get(),
            new Splices(copy, input.base(), at.get(), input.to()).texts(input.splices()));
  }

  private static String message(RepositoryCopy copy, CommitFix.Input input, Attempt attempt)
      throws IOException {
    String subject;
    String body;
    if (!input.edits().isEmpty()) {
      List<String> files = input.edits().stream().map(FileEdit::file).distinct().toList();
      subject = "Edit " + (files.size() == 1 ? files.getFirst() : files.size() + " files");
      body = "Proposed by the runbook %s.".formatted(attempt.call().run().runbook());
    } else if (input.revert().isEmpty()) {
      String field =
          OutsideText.line(input.field(), 800).replace("spec.template.spec.containers.", "");
      subject = "Set %s to %s".formatted(field.isEmpty() ? "a value" : field, input.to());
      body = "It was %s.".formatted(OutsideText.line(input.from(), 200));
    } else if (!input.splices().isEmpty()) {
      subject = "Undo a part of " + ShortHash.of(input.revert());
      body = "The bad value came with commit %s.".formatted(input.revert());
    } else {
      subject =
          "Revert \"%s\"".formatted(FixCommits.subject(copy.commit(input.revert()).orElseThrow()));
      body = "This reverts commit %s.".formatted(input.revert());
    }
    String given = OutsideText.line(Masks.over(input.subject()), 100);
    return FixCommits.message(
        given.isEmpty() ? subject : given, body, change(input), attempt.call().run());
  }

  /** Tells a lost attempt of this step from another step of the run that names the same branch. */
  private static String change(CommitFix.Input input) {
    List<Object> change =
        new ArrayList<>(
            List.of(
                input.base(),
                input.revert(),
                input.file(),
                input.field(),
                input.to(),
                input.edits()));
    change.addAll(input.splices());
    change.addAll(input.exclusions());
    return Json.digest(change);
  }

  private static boolean hasOneChange(CommitFix.Input input) {
    if (!input.splices().isEmpty()) {
      return !input.at().isEmpty() && input.edits().isEmpty();
    }
    List<String> value = List.of(input.file(), input.field(), input.to());
    return input.edits().isEmpty()
        ? !input.revert().isEmpty() || !value.contains("")
        : input.revert().isEmpty()
            && input.from().isEmpty()
            && value.stream().allMatch(String::isEmpty);
  }

  /**
   * CI may run whatever is pushed, so approvers must have seen the edits, unless they are exempt.
   */
  private static void checkApproved(
      CommitFix.Input input, RemoteRepository repository, Attempt attempt) {
    if (attempt
        .call()
        .approval()
        .filter(proof -> !proof.deferred().containsKey("edits"))
        .isPresent()) {
      return;
    }
    for (FileEdit edit : input.edits()) {
      if (!repository.declared().allowsWithoutGate(edit.file())) {
        throw new RunbookException(
            RunbookError.APPROVAL_UNPROVEN,
            Text.of("git.edit-ungated", edit.file(), input.repository()));
      }
    }
  }

  private static RevCommit own(
      RepositoryCopy copy, RevCommit head, CommitFix.Input input, Attempt attempt)
      throws IOException {
    Optional<RevCommit> commit = Optional.of(head);
    for (int i = 0; i < SEARCHED && commit.isPresent(); i++) {
      if (FixCommits.isOf(commit.get(), attempt.call().run())) {
        return commit.get();
      }
      commit = copy.parent(commit.get());
    }
    throw new RunbookException(
        RunbookError.TARGET_INVALID,
        Text.of("git.foreign-branch", copy.declared().project(), input.branch()));
  }

  private static Map<String, Object> facts(RemoteRepository repository, TreeDifference difference) {
    return Map.of(
        GitContracts.REPOSITORY,
        repository.identity(),
        GitContracts.DIFFERENCE,
        difference.digest());
  }
}
