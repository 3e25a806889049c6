package dev.tasuki.starter.console.run;

import dev.tasuki.protocol.api.AnswerRequest;
import dev.tasuki.protocol.api.CommandRequest;
import dev.tasuki.protocol.api.DecisionRequest;
import dev.tasuki.protocol.api.ReviewRequest;
import dev.tasuki.protocol.api.SwitchRequest;
import dev.tasuki.protocol.command.UserCommand;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.OpenForm;
import dev.tasuki.starter.console.form.FormValues;
import dev.tasuki.starter.console.form.ParameterInputs;
import dev.tasuki.starter.decision.Decisions;
import dev.tasuki.starter.pause.Switching;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.starter.text.ParameterText;
import jakarta.inject.Singleton;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Passes the forms of a run's page on to the services that the API and Slack call. */
@Singleton
final class RunOrders {
  private static final Map<UserCommand, Order> ORDERS = orders();

  private final Runs runs;
  private final Decisions decisions;
  private final Switching switching;
  private final TemporalRuns temporal;

  RunOrders(Runs runs, Decisions decisions, Switching switching, TemporalRuns temporal) {
    this.runs = runs;
    this.decisions = decisions;
    this.switching = switching;
    this.temporal = temporal;
  }

  private interface Order {
    Answer send(RunOrders to, Person person, String run, FormValues form);
  }

  private static Map<UserCommand, Order> orders() {
    Map<UserCommand, Order> orders = new EnumMap<>(UserCommand.class);
    orders.put(UserCommand.APPROVE, RunOrders::decide);
    orders.put(UserCommand.BREAK_GLASS, RunOrders::decide);
    orders.put(UserCommand.DENY, RunOrders::decide);
    orders.put(UserCommand.ANSWER, RunOrders::answer);
    orders.put(UserCommand.REVIEW, RunOrders::review);
    orders.put(UserCommand.PAUSE, RunOrders::turn);
    orders.put(UserCommand.RESUME, RunOrders::turn);
    for (WayOn way : WayOn.values()) {
      orders.put(
          UserCommand.of(way),
          (to, person, run, form) -> to.decisions.command(person, run, request(form, way)));
    }
    return Collections.unmodifiableMap(orders);
  }

  /** The commands whose forms the page takes. */
  static Set<UserCommand> commands() {
    return ORDERS.keySet();
  }

  Answer send(Person person, String run, FormValues form) {
    // Temporal may have forgotten the run of the page, and have another with its id.
    if (!form.get("run").isEmpty()
        && !temporal.known(person, run).firstRunId().equals(form.get("run"))) {
      throw form.wrong("run");
    }
    return Objects.requireNonNull(ORDERS.get(form.command(commands())))
        .send(this, person, run, form);
  }

  private Answer decide(Person person, String run, FormValues form) {
    UserCommand command = form.command(commands());
    return decisions.decide(
        person,
        run,
        new DecisionRequest(
            form.get("step"),
            form.number("revision"),
            form.get("digest"),
            command == UserCommand.DENY ? Verdict.DENY : Verdict.APPROVE,
            form.get("reason"),
            form.clickId(),
            form.find("confirm").map(ParameterText::narrow),
            command == UserCommand.BREAK_GLASS));
  }

  private Answer answer(Person person, String run, FormValues form) {
    return decisions.answer(person, run, filledIn(form, runs.page(person, run).view()));
  }

  private Answer review(Person person, String run, FormValues form) {
    return decisions.review(person, run, new ReviewRequest(form.get("reason"), form.clickId()));
  }

  private Answer turn(Person person, String run, FormValues form) {
    return switching.turn(
        person,
        new SwitchRequest(
            form.order(),
            Optional.of(run),
            Optional.empty(),
            false,
            form.get("reason"),
            form.clickId(),
            Optional.empty(),
            form.find("since").map(_ -> form.read("since", Pause::time))));
  }

  private static CommandRequest request(FormValues form, WayOn way) {
    return new CommandRequest(
        form.get("step"),
        form.number("revision"),
        way,
        form.get("changes").equals("undo"),
        form.get("reason"),
        form.clickId(),
        form.below(RunForms.FIELD),
        form.get("proof"));
  }

  /** If the form is no longer open, the run says what became of it. */
  private static AnswerRequest filledIn(FormValues form, RunView run) {
    Optional<OpenForm> open =
        run.open().forms().stream().filter(it -> it.path().equals(form.get("step"))).findFirst();
    List<Integer> ticked =
        IntStream.rangeClosed(1, open.map(it -> it.checklist().size()).orElse(0))
            .filter(item -> form.find(RunForms.TICK + item).isPresent())
            .boxed()
            .toList();
    List<Parameter> fields = open.map(it -> ParameterText.of(it, Locale.ENGLISH)).orElse(List.of());
    return new AnswerRequest(
        form.get("step"),
        form.number("revision"),
        ParameterInputs.read(fields, form),
        ticked,
        form.clickId());
  }
}
