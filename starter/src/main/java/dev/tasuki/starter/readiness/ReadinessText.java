package dev.tasuki.starter.readiness;

import dev.tasuki.protocol.api.ReadinessReport;
import dev.tasuki.protocol.api.ReadinessReport.Obstacle;
import dev.tasuki.protocol.approval.RightsRequest;
import dev.tasuki.runs.view.NowText;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.run.RunCard;
import dev.tasuki.runs.view.run.StepTitles;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.DryRun;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Findings and the morning message, in words. */
record ReadinessText(Locale language) {
  private static final int MOST_LINES = 20;

  List<String> ofRights(Optional<RightsRequest.Lacking> said) {
    return said.map(RightsRequest.Lacking::sentences)
        .orElseGet(() -> List.of(Text.of("readiness.rights.unanswered").in(language)));
  }

  /** What went wrong in a run that has got as far as it can. */
  Optional<String> ofRun(RunView view) {
    if (!view.open().held().isEmpty()) {
      return Optional.of(
          atStep(
              view, view.open().held().getFirst().path(), view.open().held().getFirst().whyText()));
    }
    if (view.state().ended() && !view.state().good()) {
      RunCard card = RunCard.of(view, language);
      return Optional.of(card.problems().isEmpty() ? card.now() : card.wrong());
    }
    // A dry run goes on after this, and a real one would not.
    return view.steps().stream()
        .filter(step -> DryRun.couldNotAsk(step.detailText()))
        .findFirst()
        .map(step -> atStep(view, step.path(), step.detailText()));
  }

  private String atStep(RunView view, String path, Text what) {
    return StepTitles.of(view).in(Text.join(": ", path, what)).in(language);
  }

  String late(RunView view) {
    return Text.of("readiness.run.late", NowText.of(view, language)).in(language);
  }

  /** One line for each reason, with all that it hinders. */
  String morning(ReadinessReport report) {
    List<String> lines = new ArrayList<>();
    lines.add(
        Text.of(
                report.failing() == 0 ? "readiness.morning.good" : "readiness.morning.bad",
                report.checked(),
                report.tried(),
                report.failing())
            .in(language));
    if (report.checked() < report.planned()) {
      lines.add(
          Text.of("readiness.morning.unchecked", report.planned() - report.checked()).in(language));
    }
    if (report.findings().size() == ReadinessReport.MOST_FINDINGS) {
      lines.add(Text.of("readiness.morning.first", ReadinessReport.MOST_FINDINGS).in(language));
    }
    Map<String, String> reasons =
        report.findings().stream()
            .collect(
                Collectors.groupingBy(
                    Obstacle::why,
                    LinkedHashMap::new,
                    Collectors.mapping(
                        one -> one.runbook() + " (" + one.target() + ")",
                        Collectors.joining(", "))));
    reasons.entrySet().stream()
        .limit(MOST_LINES)
        .forEach(one ->
            lines.add(
                "• " + Bounded.line(one.getValue(), 150) + ": " + Bounded.line(one.getKey(), 300)));
    if (reasons.size() > MOST_LINES) {
      lines.add(Text.of("readiness.morning.more", reasons.size() - MOST_LINES).in(language));
    }
    return String.join("\n", lines);
  }
}
