package dev.tasuki.runs.view.asked;

import dev.tasuki.catalogue.script.Preview;
import dev.tasuki.catalogue.script.PreviewFacts;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepHeading;
import dev.tasuki.runs.view.parts.OpenApproval;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The previews of an approval request or of a run, in one language.
 *
 * @param cards those that destroy something come first
 */
public record PreviewCards(Optional<Losses> losses, List<PreviewCard> cards) {
  /** A preview with its heading, which names its step. */
  record Source(String title, PreviewFacts change) {}

  static PreviewCards of(List<Source> sources, boolean complete, Locale language) {
    return new PreviewCards(
        Losses.of(sources, complete, language),
        sources.stream()
            .sorted(Comparator.comparing(it -> !it.change().destroys()))
            .map(it -> PreviewCard.of(it.title(), it.change(), language))
            .toList());
  }

  /** The results of the run's latest preview steps, unless an open request shows them. */
  public static PreviewCards ofSteps(RunView run, Locale language) {
    List<Preview> asked =
        run.open().approvals().stream()
            .flatMap(PreviewCards::changesOf)
            .map(PreviewFacts::preview)
            .toList();
    List<Source> sources =
        run.results().previews().stream()
            .filter(it -> !asked.contains(it.preview()))
            .map(it ->
                new Source(
                    StepHeading.named(run, it.path(), language), new PreviewFacts(it.preview())))
            .toList();
    // A view has only the latest previews of a run, so several of them may not be all.
    return of(sources, sources.size() == 1 && run.leftOut().isEmpty(), language);
  }

  /** Those of each open request, and then those of the steps. */
  public static List<PreviewCards> all(RunView run, Locale language) {
    List<PreviewCards> all = new ArrayList<>();
    for (OpenApproval request : run.open().approvals()) {
      all.add(ApprovalCard.of(run, request, language, UnaryOperator.identity()).previews());
    }
    all.add(ofSteps(run, language));
    return all.stream().filter(it -> !it.cards.isEmpty()).toList();
  }

  /** Whether previews are what the run has come to, as in a dry run or a report of drift. */
  public static boolean areResultOf(RunView run) {
    return run.state().ended()
        && run.unchanged()
        && run.state() != RunState.DENIED
        && run.state() != RunState.ABORTED;
  }

  /** Whether a preview in the request states that something is destroyed or replaced. */
  public static boolean destroy(OpenApproval request) {
    return changesOf(request).anyMatch(PreviewFacts::destroys);
  }

  private static Stream<PreviewFacts> changesOf(OpenApproval request) {
    return request.steps().stream()
        .map(it -> PreviewFacts.of(it.action(), it.input()))
        .flatMap(Optional::stream);
  }

  /** All but their texts, for a reader that gets no markup. */
  public List<String> plain() {
    return Stream.concat(losses.map(Losses::plain).stream(), cards.stream().map(PreviewCard::plain))
        .toList();
  }
}
