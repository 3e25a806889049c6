package dev.tasuki.sandbox.slack;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.protocol.api.AnswerRequest;
import dev.tasuki.protocol.api.CommandRequest;
import dev.tasuki.protocol.api.DecisionRequest;
import dev.tasuki.protocol.api.DelayedStart;
import dev.tasuki.protocol.api.DelayedStartRequest;
import dev.tasuki.protocol.api.Links;
import dev.tasuki.protocol.api.OneOffPlan;
import dev.tasuki.protocol.api.OneOffRequest;
import dev.tasuki.protocol.api.OpenFailure;
import dev.tasuki.protocol.api.PlanAnswer;
import dev.tasuki.protocol.api.RepeatedStart;
import dev.tasuki.protocol.api.ReviewRequest;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.protocol.api.ScheduleSummary;
import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.protocol.api.SwitchRequest;
import dev.tasuki.protocol.oncall.OnCallView;
import dev.tasuki.protocol.oncall.ShiftRequest;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.FixOffer;
import dev.tasuki.runs.view.ReviewView;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.RunLock;
import dev.tasuki.runs.view.run.StepOutput;
import dev.tasuki.starter.failure.FixStarts;
import dev.tasuki.starter.failure.OpenFailures;
import dev.tasuki.starter.lock.RunLocks;
import dev.tasuki.starter.oneoff.OneOffForms;
import dev.tasuki.starter.output.LatestOutput;
import dev.tasuki.starter.run.StartChoices;
import dev.tasuki.starter.slack.dialog.RunService;
import dev.tasuki.starter.slack.dialog.RunService.OpenRun;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** Records what Slack asked for; refuses who is not on call, as a run would. */
final class RecordingRunService implements RunService {
  /** A run that waits for a lock of another one. */
  static final String QUEUED = "queued";

  private static final Supplier<Library> LIBRARY =
      com.google.common.base.Suppliers.memoize(() ->
          Library.load(
              List.of(Path.of("src/test/resources/dev/tasuki/sandbox/slack")),
              StandardCatalogue.get()));
  private static final RunLock LOCK =
      new RunLock("prod-a/nodes", false, "", Instant.EPOCH, Optional.of("other-run"), 2);

  final List<StartRequest> starts = new ArrayList<>();
  final List<String> requestIds = new CopyOnWriteArrayList<>();
  final List<Record> orders = new CopyOnWriteArrayList<>();
  volatile RunView view = Views.running(Instant.EPOCH, "node n1 is ill");
  volatile List<String> offered = List.of("node-replace", "every-type");
  volatile List<OpenRun> open = List.of();
  volatile Supplier<List<OpenFailure>> failures = List::of;
  volatile List<ScheduleSummary> schedules = List.of();
  volatile List<StepOutput> output = List.of();
  volatile List<Pause> pauses = List.of();
  volatile StartChoices startable =
      new StartChoices(List.of("prod-a", "prod-b"), List.of(Mode.values()));
  volatile Optional<RepeatedStart> repetition = Optional.empty();
  final List<DelayedStart> delayed = new CopyOnWriteArrayList<>();
  volatile Optional<ReviewView> review = Optional.empty();
  final List<String> shown = new CopyOnWriteArrayList<>();
  volatile Runnable beforePage = () -> {};
  final List<DecisionRequest> counted = new ArrayList<>();

  @Override
  public synchronized StartAnswer start(Person person, StartRequest request, String id) {
    requestIds.add(id);
    starts.add(request);
    return new StartAnswer(Views.RUN, false, new Links("t", "a", Optional.empty()), List.of());
  }

  @Override
  public StartChoices startable(Person person, RunbookDefinition runbook) {
    return startable;
  }

  @Override
  public RepeatedStart repetition(Person person, String run) {
    return repetition.orElseThrow();
  }

  @Override
  public boolean offersAgain(Person person, RunView run) {
    return repetition.isPresent();
  }

  @Override
  public DelayedStart startLater(Person person, DelayedStartRequest request, String id) {
    orders.add(request);
    delayed.add(
        new DelayedStart(
            "abcdefghij",
            Views.RUN,
            request.start().runbook(),
            view.target(),
            request.start().mode().orElse("dry-run"),
            request.start().parameters(),
            "",
            person.name(),
            request.at(),
            DelayedStart.State.WAITING,
            Text.EMPTY));
    return delayed.getLast();
  }

  @Override
  public List<DelayedStart> delayedStarts(Person person) {
    return delayed;
  }

  @Override
  public Answer cancelDelayed(Person person, String id) {
    return new Answer(delayed.removeIf(it -> it.id().equals(id)), Text.literal("Cancelled " + id));
  }

  @Override
  public PlanAnswer plan(Person person, StartRequest request) {
    return new PlanAnswer(
        request.runbook(),
        "Replace a node",
        Views.DIGEST,
        new Target("prod-a", "cluster", "main", "eu-west-1", "production", "@sre"),
        request.parameters(),
        List.of(
            new PlanAnswer.Change(
                "drain",
                "Evict the pods",
                "kubernetes.drain-node",
                "disruptive",
                Optional.empty(),
                Text.of("value.none"),
                List.of(),
                List.of(),
                false)),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of());
  }

  @Override
  public OneOffForms.Choices oneOffChoices(Person person) {
    return new OneOffForms.Choices(startable.targets(), List.of("hosts"));
  }

  @Override
  public OneOffRequest filledOneOff(Person person, OneOffRequest given) {
    return given;
  }

  @Override
  public OneOffPlan planOneOff(Person person, OneOffRequest request) {
    orders.add(request);
    throw new RunbookException(RunbookError.NOT_ALLOWED, "no rule allows these commands");
  }

  @Override
  public StartAnswer startOneOff(Person person, OneOffRequest request, String id) {
    throw new AssertionError("a proposal without a plan was started");
  }

  @Override
  public LatestOutput output(Person person, String run, String step, Locale language) {
    return new LatestOutput(view, output, true);
  }

  @Override
  public synchronized Answer decide(Person person, String run, DecisionRequest request) {
    if (!person.groups().contains("@sre-oncall")) {
      throw new RunbookException(
          RunbookError.NOT_APPROVER, "\"" + person.name() + "\" is in none of @sre-oncall");
    }
    if (counted.stream().anyMatch(d -> d.clickId().equals(request.clickId()))) {
      return new Answer(false, Text.literal("Approved by alice."));
    }
    counted.add(request);
    return new Answer(true, Text.literal("Approved by alice."));
  }

  @Override
  public RunPage page(Person person, String run) {
    beforePage.run();
    shown.add(run);
    return new RunPage(
        run.equals(QUEUED) ? view.withLocks(List.of(LOCK)) : view,
        new Links("t", "a", Optional.empty()),
        List.of());
  }

  @Override
  public RunPage page(Person person, String run, String step) {
    return page(person, run);
  }

  @Override
  public StartAnswer rerun(Person person, String run) {
    return new StartAnswer(run + "-again", false, new Links("t", "a", Optional.empty()), List.of());
  }

  @Override
  public FixStarts.FixStart fix(Person person, String run, int number) {
    FixOffer offer = FixOffer.of(view).get(number);
    return new FixStarts.FixStart(
        new StartRequest(
            offer.runbook(),
            Optional.of(view.target().name()),
            offer.parameters(),
            Optional.of("execute"),
            Optional.of(view.reasonForExecution()),
            Optional.empty()),
        Optional.empty());
  }

  @Override
  public Optional<RunPage> asking(Person person, String run) {
    return Optional.empty();
  }

  @Override
  public OpenFailures.Found failures(Person person, Locale language) {
    return new OpenFailures.Found(failures.get(), false, List.of());
  }

  @Override
  public List<ScheduleSummary> schedulesNeedingAttention(Person person) {
    return schedules;
  }

  @Override
  public List<Pause> pauses(Person person) {
    return pauses;
  }

  @Override
  public List<OpenRun> open(Person person) {
    return open;
  }

  @Override
  public Answer command(Person person, String run, CommandRequest request) {
    return noted(request);
  }

  @Override
  public Answer answer(Person person, String run, AnswerRequest request) {
    return noted(request);
  }

  @Override
  public ReviewView toReview(Person person, String run) {
    return review.orElseThrow(() ->
        new RunbookException(
            RunbookError.RUN_UNKNOWN, "nothing of " + run + " waits for a review"));
  }

  @Override
  public Answer review(Person person, String run, ReviewRequest request) {
    shown.add(run);
    return noted(request);
  }

  @Override
  public Answer turn(Person person, SwitchRequest request) {
    return noted(request);
  }

  @Override
  public RunLocks.Page locks(Person person, int page, int size) {
    return new RunLocks.Page(List.of(), 0);
  }

  @Override
  public List<CheckedRunbook> runbooks() {
    return offered.stream()
        .map(id ->
            LIBRARY.get().find(id).orElseThrow(() -> new AssertionError(LIBRARY.get().problems())))
        .toList();
  }

  @Override
  public List<String> choices(
      Person person, String runbook, Target cluster, String kind, String typed) {
    return List.of(kind + "-of-" + cluster.name());
  }

  @Override
  public List<OnCallView> onCall(Person person) {
    return List.of();
  }

  @Override
  public OnCallView shift(Person person, ShiftRequest request) {
    orders.add(request);
    return new OnCallView(
        request.schedule(),
        List.of(person.name()),
        List.of(),
        request.until(),
        List.of(),
        List.of());
  }

  private Answer noted(Record order) {
    orders.add(order);
    return new Answer(true, Text.literal("Noted " + orders.size()));
  }

  @Override
  public boolean isUnlisted(String runbook) {
    return false;
  }
}
