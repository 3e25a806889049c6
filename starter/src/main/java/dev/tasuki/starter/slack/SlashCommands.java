package dev.tasuki.starter.slack;

import dev.tasuki.api.PlanAnswer;
import dev.tasuki.api.RunPage;
import dev.tasuki.api.RunSummary;
import dev.tasuki.api.StartAnswer;
import dev.tasuki.api.StartRequest;
import dev.tasuki.message.Messages;
import dev.tasuki.message.Sentences;
import dev.tasuki.record.Mode;
import dev.tasuki.record.Person;
import dev.tasuki.record.Target;
import dev.tasuki.run.NowText;
import dev.tasuki.run.RunView;
import dev.tasuki.run.Stopped;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Carries out {@code /runbook} commands; the answers are texts for the one who typed. */
final class SlashCommands {
  private static final int MOST_RUNS = 15;
  private static final int LONGEST = 300;
  private static final int LONGEST_COMMAND = 3_000;

  private final RunService service;
  private final Messages messages;
  private final Locale language;

  SlashCommands(RunService service, Locale language) {
    this.service = service;
    this.messages = SlackData.messages(language);
    this.language = language;
  }

  String help() {
    return messages.text("help");
  }

  String carryOut(Person person, Order order) {
    return switch (order) {
      case Order.Help() -> help();
      case Order.Start start -> start(person, start);
      case Order.Status(var run) -> status(person, run);
    };
  }

  /** What may change something is shown first, and started when the person confirms that. */
  private String start(Person person, Order.Start order) {
    StartRequest request = order.request();
    if (request.mode().filter(Mode.EXECUTE.word()::equals).isEmpty()) {
      return started(service.start(person, request));
    }
    PlanAnswer plan = service.plan(person, request);
    if (order.confirmation().filter(given -> given.counts(plan)).isPresent()) {
      return started(
          service.start(
              person,
              request.confirmed(
                  Optional.of(plan.target()).filter(Target::isPlace).map(Target::name),
                  plan.definitionDigest())));
    }
    String again =
        SlackData.code(
            "/runbook " + order.command() + " " + Confirmation.asked(plan), LONGEST_COMMAND);
    return String.join(
        "\n",
        order
            .confirmation()
            .map(given -> messages.text(given.isOf(plan) ? "plan.mistyped" : "plan.other"))
            .orElseGet(() -> messages.text("plan.first")),
        new PlanWords(messages).of(plan),
        Confirmation.byName(plan)
            ? messages.text("plan.confirm.name", plan.target().kind(), again)
            : messages.text("plan.confirm.yes", again));
  }

  private String started(StartAnswer answer) {
    List<String> lines = new ArrayList<>();
    lines.add(
        messages.text(
            answer.joined() ? "start.joined" : "start.started",
            SlackData.code(answer.id(), LONGEST),
            SlackData.code("/runbook status " + answer.id(), LONGEST)));
    if (!answer.open().isEmpty()) {
      lines.add(messages.text("start.open"));
      answer.open().stream()
          .limit(MOST_RUNS)
          .forEach(o -> lines.add("• " + SlackData.data(o, LONGEST)));
    }
    return String.join("\n", lines);
  }

  private String status(Person person, Optional<String> run) {
    return run.map(id -> page(service.page(person, id)))
        .orElseGet(() -> list(service.open(person)));
  }

  private String list(List<RunSummary> runs) {
    if (runs.isEmpty()) {
      return messages.text("status.none");
    }
    List<String> lines = new ArrayList<>();
    lines.add(messages.text("status.open", Integer.toString(runs.size())));
    runs.stream()
        .limit(MOST_RUNS)
        .forEach(
            r ->
                lines.add(
                    "• "
                        + SlackData.code(r.id(), LONGEST)
                        + " *"
                        + SlackData.data(RunWords.state(r.state(), messages), 40)
                        + "* "
                        + SlackData.data(r.target(), LONGEST)));
    if (runs.size() > MOST_RUNS) {
      lines.add(messages.text("more", Integer.toString(runs.size() - MOST_RUNS)));
    }
    return String.join("\n", lines);
  }

  private String page(RunPage page) {
    RunView view = page.view();
    String nothing = messages.text("nothing");
    List<String> lines = new ArrayList<>();
    lines.add(
        "*"
            + SlackData.data(view.title(), LONGEST)
            + "* · "
            + SlackData.data(view.target().name(), LONGEST)
            + " · "
            + RunWords.state(view.state().word(), messages));
    lines.add(
        messages.text(
            "status.wrong",
            view.wrong().isEmpty()
                ? nothing
                : SlackData.data(Sentences.wrong(view.wrong(), messages.language()), LONGEST)));
    lines.add(messages.text("status.changed", view.changes().isEmpty() ? nothing : ""));
    view.changes().stream().limit(MOST_RUNS).forEach(c -> lines.add("    • " + change(c)));
    lines.add(messages.text("status.now", SlackData.data(NowText.of(view, language), LONGEST)));
    lines.add(messages.text("status.waiting", waiting(view)));
    lines.add(messages.text("status.next", SlackData.code(next(page), LONGEST)));
    return String.join("\n", lines);
  }

  private static String next(RunPage page) {
    RunView view = page.view();
    Optional<String> resume = Stopped.resume(view);
    if (resume.isPresent()) {
      return resume.get();
    }
    if (!page.yours().isEmpty()) {
      return "tasuki approve " + view.id();
    }
    return view.held().stream()
        .filter(held -> Stopped.frozen(held) && Stopped.way(held).isPresent())
        .findFirst()
        .map(held -> "tasuki pass " + view.id() + " " + held.path() + " --reason TEXT")
        .orElse("tasuki show " + view.id());
  }

  private String change(RunView.Change change) {
    String what = SlackData.data(change.what(), LONGEST);
    return (change.certain() ? what : messages.text("change.uncertain", what))
        + " ("
        + messages.text("undo." + change.undo().word())
        + ")";
  }

  private String waiting(RunView view) {
    List<String> whom = new ArrayList<>();
    Stopped.resume(view).ifPresent(_ -> whom.add(messages.text("waiting.paused")));
    view.questions().stream()
        .limit(3)
        .forEach(
            q -> whom.add(messages.text("waiting.question", SlackData.data(q.ask(), LONGEST))));
    view.forms().stream()
        .limit(3)
        .forEach(
            form ->
                whom.add(
                    messages.text(
                        "waiting.form",
                        SlackData.data(String.join(", ", form.who()), 200),
                        SlackData.data(form.text(), LONGEST))));
    view.locks().stream()
        .filter(lock -> !lock.held())
        .limit(3)
        .forEach(lock -> whom.add(queued(lock)));
    view.held().stream()
        .limit(3)
        .forEach(
            h ->
                whom.add(
                    messages.text(
                        Stopped.frozen(h) ? "waiting.frozen" : "waiting.held",
                        SlackData.data(h.path(), 200),
                        SlackData.data(Sentences.in(h.why(), messages.language()), LONGEST))));
    return whom.isEmpty() ? messages.text("waiting.nobody") : String.join("; ", whom);
  }

  private String queued(RunView.Lock lock) {
    String key = SlackData.data(lock.key(), 200);
    return lock.place() > 0 && lock.holder().isPresent()
        ? messages.text(
            "waiting.lock",
            key,
            Integer.toString(lock.place()),
            SlackData.code(lock.holder().get(), LONGEST))
        : messages.text("waiting.lock.asked", key);
  }
}
