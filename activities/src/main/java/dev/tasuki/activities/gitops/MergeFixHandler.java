package dev.tasuki.activities.gitops;

import dev.tasuki.activities.dispatch.CleaningHandler;
import dev.tasuki.activities.git.RemoteRepository;
import dev.tasuki.activities.git.SourceTree;
import dev.tasuki.activities.git.pull.MergeProof;
import dev.tasuki.activities.git.pull.Merging;
import dev.tasuki.activities.gitops.compare.Branch;
import dev.tasuki.activities.gitops.compare.GitState;
import dev.tasuki.activities.gitops.compare.ObjectField;
import dev.tasuki.activities.gitops.compare.OtherApplications;
import dev.tasuki.activities.gitops.compare.RenderedApplication;
import dev.tasuki.activities.gitops.compare.RenderedDifference;
import dev.tasuki.activities.gitops.compare.RenderedState;
import dev.tasuki.activities.gitops.compare.RenderingContext;
import dev.tasuki.activities.gitops.compare.Renderings;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.activities.kubernetes.control.Control;
import dev.tasuki.catalogue.git.GitContracts;
import dev.tasuki.catalogue.git.MergePullRequest;
import dev.tasuki.catalogue.gitops.FaultyValue;
import dev.tasuki.catalogue.gitops.MergeFix;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Merges a fix, with what it renders as part of its approval. */
public record MergeFixHandler(Renderings renderings)
    implements PreparingHandler<MergeFix.Input, MergePullRequest.Output>,
        CleaningHandler<MergeFix.Input> {
  private static final int FIELDS_SHOWN = 5;
  private static final int NAMES_SHOWN = 8;

  @Override
  public Prepared<MergePullRequest.Output> prepare(MergeFix.Input input, Attempt attempt) {
    return new Merging(renderings.repositories())
        .prepare(
            new GitContracts.Branches(input.repository(), input.base(), input.branch()),
            attempt,
            (repository, base, merged) -> {
              try {
                return prove(input, attempt.call(), repository, base, merged);
              } catch (NotRendered e) {
                throw new RunbookException(
                    RunbookError.TARGET_INVALID,
                    Text.of("trace.not-rendered", input.kind() + " " + input.name(), e.why()),
                    e);
              }
            });
  }

  @Override
  public void cleanUp(MergeFix.Input input, Attempt attempt) {
    new Merging(renderings.repositories())
        .leaveQueue(
            new GitContracts.Branches(input.repository(), input.base(), input.branch()), attempt);
  }

  private MergeProof.Shown prove(
      MergeFix.Input input,
      ActionCall call,
      RemoteRepository repository,
      SourceTree base,
      SourceTree merged)
      throws NotRendered {
    RenderingContext context = renderings.context(call, input.namespace());
    Branch branch = context.revisions().branch(repository, input.base());
    GitState unfixed = GitState.heads(context.revisions()).with(branch, base);
    Control control =
        context.controllers().ofDeployer(input.kind(), input.namespace(), input.name());
    RenderedApplication application = RenderedApplication.renderable(control, context, unfixed);
    RenderedState before = application.at(unfixed);
    RenderedState after = application.at(unfixed.with(branch, merged));
    for (FaultyValue fault : after.still(input.faults())) {
      ObjectField field = ObjectField.of(fault);
      throw new RunbookException(
          RunbookError.TARGET_INVALID,
          Text.of(
              "proof.still-faulty", field.object(), field.shown(), after.manifests().shown(field)));
    }
    Set<ObjectField> faulty =
        input.faults().stream().map(ObjectField::of).collect(Collectors.toSet());
    RenderedDifference difference = RenderedDifference.of(application, before, after, faulty);
    OtherApplications.Reach reach = OtherApplications.of(application, branch, before, after);
    List<Text> effects = new ArrayList<>(lines(difference, faulty));
    effects.addAll(lines(reach));
    return new MergeProof.Shown(
        Map.of(MergeFix.RENDERED, difference.digest(), MergeFix.OTHERS, others(reach, call)),
        effects);
  }

  /** The faulty fields come first. */
  private static List<Text> lines(RenderedDifference difference, Set<ObjectField> faulty) {
    List<Text> lines =
        difference.fields().stream()
            .sorted(Comparator.comparing(field -> faulty.stream().noneMatch(field::isSame)))
            .limit(FIELDS_SHOWN)
            .map(difference::line)
            .collect(Collectors.toCollection(ArrayList::new));
    if (difference.fields().size() > FIELDS_SHOWN) {
      lines.add(Text.of("proof.more", difference.fields().size() - FIELDS_SHOWN));
    }
    return lines.isEmpty() ? List.of(Text.of("proof.nothing")) : lines;
  }

  private static List<Text> lines(OtherApplications.Reach reach) {
    List<Text> lines = new ArrayList<>();
    if (!reach.changed().isEmpty()) {
      lines.add(Text.of("proof.others", some(reach.changed())));
    }
    Text doubt =
        !reach.unlisted().isEmpty()
            ? Text.of("proof.others-unlisted", String.join(", ", reach.unlisted()))
            : !reach.possible().isEmpty()
                ? Text.of("proof.others-possible", some(reach.possible()))
                : lines.isEmpty() ? Text.of("proof.no-others") : Text.of("proof.others-elsewhere");
    lines.add(doubt);
    return lines;
  }

  /** A list that has only become shorter is still covered by the approval of the longer one. */
  private static List<?> others(OtherApplications.Reach reach, ActionCall call) {
    List<String> now =
        Stream.of(reach.changed(), reach.possible(), reach.unlisted())
            .flatMap(List::stream)
            .sorted()
            .toList();
    Object approved = call.approvedFacts().map(facts -> facts.get(MergeFix.OTHERS)).orElse(now);
    return approved instanceof List<?> names && names.containsAll(now) ? names : now;
  }

  private static Text some(List<String> names) {
    return Text.join(
        ", ", ShortList.ofTexts(names.stream().map(Text::literal).toList(), NAMES_SHOWN));
  }
}
