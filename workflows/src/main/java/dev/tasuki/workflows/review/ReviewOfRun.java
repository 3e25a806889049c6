package dev.tasuki.workflows.review;

import static dev.tasuki.workflows.handler.InWorkflow.allowed;

import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.notice.PageRequest;
import dev.tasuki.protocol.notice.Paged;
import dev.tasuki.protocol.policy.Quorum;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.BrokenGate;
import dev.tasuki.runs.signed.ReviewRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.view.ReviewView;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.incident.IncidentWorkflow;
import io.temporal.activity.ActivityOptions;
import io.temporal.common.RetryOptions;
import io.temporal.failure.ActivityFailure;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkflowImplementationOptions;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Waits for a second person, who is paged again every day. */
public final class ReviewOfRun implements ReviewWorkflow {
  private static final Duration DAY = Duration.ofDays(1);
  private static final ActivityOptions PAGING =
      ActivityOptions.newBuilder()
          .setStartToCloseTimeout(Duration.ofSeconds(20))
          .setScheduleToCloseTimeout(Duration.ofMinutes(10))
          .setRetryOptions(RetryOptions.newBuilder().setMaximumInterval(DAY.dividedBy(24)).build())
          .setSummary("calls the review to mind")
          .build();

  private final Verifier verifier;
  private final Function<BrokenGate, List<String>> reviewers;
  private final Locale language;
  private final String run;
  private final List<BrokenGate> gates = new ArrayList<>();
  private Optional<ReviewRecord> reviewed = Optional.empty();
  private int days;

  private ReviewOfRun(
      String run,
      Verifier verifier,
      Function<BrokenGate, List<String>> reviewers,
      Locale language) {
    this.reviewers = reviewers;
    this.run = run;
    this.verifier = verifier;
    this.language = language;
  }

  /**
   * Makes a worker keep reviews.
   *
   * @param reviewers the groups that may review a gate by today's tasuki.yml. A replay may get
   *     others, so no command depends on them
   */
  public static void register(
      Worker worker,
      Verifier verifier,
      Function<BrokenGate, List<String>> reviewers,
      Locale language) {
    worker.registerWorkflowImplementationFactory(
        ReviewWorkflow.class,
        arguments -> new ReviewOfRun(arguments.get(0, String.class), verifier, reviewers, language),
        WorkflowImplementationOptions.getDefaultInstance());
  }

  @Override
  public ReviewView run(String sameRun) {
    while (reviewed.isEmpty()) {
      show();
      if (!Workflow.await(patience(), () -> reviewed.isPresent())) {
        callToMind();
      }
    }
    show();
    Workflow.await(Workflow::isEveryHandlerFinished);
    return view();
  }

  /** What began without an approval is reviewed sooner. */
  private Duration patience() {
    return days > 0
        ? DAY
        : gates.stream()
            .flatMap(gate -> gate.within().stream())
            .min(Comparator.naturalOrder())
            .orElse(DAY);
  }

  private void callToMind() {
    days++;
    List<String> groups =
        gates.stream()
            .flatMap(gate -> Stream.concat(reviewers.apply(gate).stream(), gate.behind().stream()))
            .distinct()
            .toList();
    if (gates.isEmpty()) {
      return;
    }
    try {
      Paged paged =
          Workflow.newUntypedActivityStub(PAGING)
              .execute(
                  ActivityNames.PAGE,
                  Paged.class,
                  new PageRequest(
                      reference(gates.getFirst()),
                      ReviewWorkflow.idOf(run) + ":" + days,
                      restrictedTo().map(List::of).orElse(groups),
                      Text.literal(
                          gates.stream().anyMatch(gate -> gate.within().isPresent())
                              ? Text.of("temporal-ui.review.page.contained", run).in(language)
                              : Text.of("temporal-ui.review.page.break-glass", run, days)
                                  .in(language))));
      if (!paged.complete()) {
        Workflow.getLogger(ReviewOfRun.class)
            .warn(
                "The reminder of the review of {} missed groups: without a pager {}, failed {}",
                run,
                paged.without(),
                paged.failed().stream().map(Paged.Failed::sentence).toList());
      }
    } catch (ActivityFailure e) {
      Workflow.getLogger(ReviewOfRun.class)
          .warn("The review of {} could not be called to mind: {}", run, e.getMessage());
    }
  }

  /** The group that the run is restricted to. Pages go to this group, because they name the run. */
  private static Optional<String> restrictedTo() {
    return Optional.ofNullable(
        Workflow.<String>getMemo(IncidentWorkflow.RESTRICTED, String.class, String.class));
  }

  private static RunReference reference(BrokenGate gate) {
    return new RunReference(gate.workflowId(), gate.firstRunId(), gate.runbook());
  }

  private void show() {
    StringBuilder text = new StringBuilder();
    for (BrokenGate gate : gates) {
      String how =
          gate.within().isPresent()
              ? "temporal-ui.review.contained"
              : "temporal-ui.review.break-glass";
      text.append(Text.of(how, gate.gate(), gate.person(), gate.at()).in(language)).append('\n');
    }
    String end =
        reviewed
            .map(review ->
                Text.of("temporal-ui.review.reviewed", review.person().name(), review.at())
                    .in(language))
            .orElse(Text.of("temporal-ui.review.waits", run).in(language));
    Workflow.setCurrentDetails(text + "\n" + end);
  }

  @Override
  public void broken(BrokenGate gate) {
    if (!gates.contains(gate)) {
      gates.add(gate);
    }
    show();
  }

  @Override
  public void checkReview(Signed<ReviewRecord> signed) {
    allowed(() -> check(verifier.verify(signed)));
  }

  private void check(ReviewRecord review) {
    if (!review.workflowId().equals(run)) {
      throw new RunbookException(RunbookError.USAGE_WRONG, Text.of("review.other-run", run));
    }
    if (review.note().isBlank()) {
      throw new RunbookException(RunbookError.REASON_MISSING, Text.of("review.needs-note"));
    }
    String name = review.person().name();
    for (BrokenGate gate : gates) {
      if (gate.person().equals(name)) {
        throw new RunbookException(
            RunbookError.REQUESTER_EXCLUDED, Text.of("review.own-passage", name, gate.gate()));
      }
      List<String> groups = reviewers.apply(gate);
      if (!Quorum.inAny(review.person(), groups)) {
        throw new RunbookException(
            RunbookError.NOT_APPROVER,
            Text.of("review.not-reviewer", name, String.join(", ", groups), gate.gate()));
      }
    }
  }

  @Override
  public Answer review(Signed<ReviewRecord> signed) {
    boolean first = reviewed.isEmpty();
    if (first) {
      reviewed = Optional.of(signed.body());
    }
    return new Answer(first, first ? Text.of("review.done") : Text.of("review.already-done"));
  }

  @Override
  public ReviewView view() {
    return new ReviewView(run, gates, reviewed);
  }
}
