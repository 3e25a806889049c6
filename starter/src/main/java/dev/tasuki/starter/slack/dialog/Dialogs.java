package dev.tasuki.starter.slack.dialog;

import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.console.RunPageLinks;
import dev.tasuki.protocol.command.UserCommand;
import dev.tasuki.runs.signed.ApprovalReference;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.slack.app.SlackApp;
import dev.tasuki.slack.blockkit.StartOffer;
import dev.tasuki.slack.incident.IncidentButtons;
import dev.tasuki.slack.run.RunButtons;
import dev.tasuki.starter.incident.IncidentService;
import dev.tasuki.starter.slack.help.SlackHelp;
import dev.tasuki.starter.standing.StandingService;
import dev.tasuki.starter.status.StatusService;
import dev.tasuki.values.problem.NearestName;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The tables of words, buttons and forms. A new one is a line here, and a word also one in {@link
 * SlackHelp}.
 */
public final class Dialogs {
  private static final Set<String> WORDS_WITHOUT_WINDOW =
      Set.of(
          "help",
          "resume",
          "on-call",
          "oncall",
          "locks",
          "logs",
          "freezes",
          "breakers",
          "schedules",
          "delayed",
          "alerts",
          "drill");
  private static final Set<String> BUTTONS_WITHOUT_WINDOW =
      Set.of(ApprovalReference.APPROVE, IncidentButtons.of("acknowledge"), DelayedDialog.CANCEL);

  private final Map<String, BiFunction<PersonRequest, TypedCommand, SlackReply>> words =
      new TreeMap<>();
  private final Map<String, Function<PersonRequest, SlackReply>> buttons = new TreeMap<>();
  private final Map<String, Function<PersonRequest, SlackReply>> forms = new TreeMap<>();
  private final LoadedChoices choices;
  private final IncidentDialog incident;

  public Dialogs(
      RunService service,
      IncidentService incidents,
      StatusService status,
      StandingService standing,
      TasukiConfiguration configuration,
      InstantSource clock) {
    choices = new LoadedChoices(service, configuration);
    incident = new IncidentDialog(incidents, configuration, clock);
    HomeDialog home =
        new HomeDialog(
            service,
            new TargetLookup(configuration),
            new BrokenNow(service, incidents, configuration, clock));
    SearchDialog search = new SearchDialog(service);
    StartForm form = new StartForm(service, choices);
    StartDialog start = new StartDialog(service, form, incident::here);
    RunDialog run = new RunDialog(service, configuration, clock, home);
    DecisionDialog decision = new DecisionDialog(service);
    HeldDialog held = new HeldDialog(service);
    TimedDialog timed = new TimedDialog(service);
    AnswerDialog answer = new AnswerDialog(service);
    PauseDialog pause = new PauseDialog(service);

    word((visit, _) -> home.home(visit), "", "failures", "temporary");
    word(
        (visit, typed) -> SlackReply.Said.of(SlackHelp.about(typed.words(), visit.language())),
        "help",
        "--help");
    word((visit, _) -> home.mine(visit), "mine");
    word(search::typed, "runbooks", "search");
    word(
        (visit, typed) ->
            typed.words().isEmpty() ? search.typed(visit, typed) : start.typed(visit, typed),
        "start",
        "plan");
    word(start::typedAgain, "rerun");
    buttons.put(RunButtons.AGAIN, visit -> start.again(visit, visit.request().value()));
    OneOffDialog oneOff = new OneOffDialog(service, incident::here);
    word((visit, _) -> oneOff.typed(visit), "do");
    buttons.put(RunButtons.NEXT_COMMAND, oneOff::next);
    forms.put(OneOffDialog.FORM, oneOff::sent);
    word(new OutputDialog(service, RunPageLinks.of(configuration))::typed, "logs");
    DelayedDialog delayed = new DelayedDialog(service);
    word(delayed::list, "delayed");
    word(delayed::typedCancel, "delayed cancel");
    buttons.put(DelayedDialog.CANCEL, visit -> delayed.cancel(visit, visit.request().value()));
    word(run::status, "runs", "status");
    word(run::show, "show", "approve", "answer");
    word(run::deny, "deny");
    word(decision::askReview, "review");
    word(pause::typed, "pause", "resume");
    for (WayOn way : WayOn.values()) {
      word(way == WayOn.ABORT ? held::typedStop : run::show, UserCommand.of(way).words());
      dialog(
          RunButtons.way(way.word()),
          visit -> way.isAboutTime() ? timed.ask(visit, way) : held.ask(visit, way),
          visit -> way.isAboutTime() ? timed.ordered(visit, way) : held.ordered(visit, way));
    }
    word(held::typedStop, "stop");
    word(run::typedRerun, "rerun-failed");
    dialog(RunButtons.RERUN, visit -> run.askRerun(visit, visit.request().value()), run::rerun);
    OnCallDialog onCall = new OnCallDialog(service, clock);
    word(onCall::typed, "on-call", "oncall", "on-call take", "on-call give-back");
    word(home::locks, "locks");
    word(Dialogs::drill, "drill");
    statusWords(new StatusDialog(status));
    standingDialogs(new StandingDialog(standing, configuration, clock));

    buttons.put(SlackApp.ABOUT, search::aboutMessage);
    buttons.put(RunButtons.DETAILS, run::details);
    buttons.put(ListPage.NEXT, home::next);
    buttons.put(RunButtons.EXECUTE, start::execute);
    buttons.put(RunButtons.FIX, visit -> start.fix(visit, run));
    buttons.put(StartOffer.ACTION, form::offered);
    buttons.put(StartForm.TARGET, form::targetChosen);
    buttons.put(ApprovalReference.APPROVE, decision::approve);
    forms.put(SearchDialog.FORM, search::sent);
    forms.put(DecisionDialog.REVIEW, decision::reviewed);
    dialog(StartForm.FORM, form::reopen, start::filledIn);
    dialog(StartDialog.PLAN, start::plan, start::confirmed);
    dialog(ApprovalReference.APPROVE_TYPED, decision::askName, decision::named);
    dialog(ApprovalReference.DENY, decision::askReason, decision::denied);
    buttons.put(DecisionDialog.BREAK_GLASS, decision::askBreakGlass);
    forms.put(DecisionDialog.BREAK_GLASS, decision::breakGlass);
    dialog(RunButtons.ANSWER, answer::ask, answer::sent);
    dialog(RunButtons.PAUSE, pause::askPause, pause::sent);
    dialog(RunButtons.RESUME, pause::askResume, pause::sent);
    dialog(RunButtons.STOP, held::askStop, held::stopped);
    incidentDialogs(new OpeningDialog(incidents, configuration));
  }

  private void statusWords(StatusDialog status) {
    word(status::alerts, "alerts");
    word(status::freezes, "freezes");
    word(status::declare, "freezes declare");
    word(status::lift, "freezes lift");
    word(status::breakers, "breakers");
    word(status::close, "breakers close");
    word(status::take, "locks take");
    word(status::schedules, "schedules");
    word(status::pause, "schedules pause");
    word(status::resume, "schedules resume");
    word(status::readiness, "schedules readiness");
  }

  private void standingDialogs(StandingDialog standing) {
    word(standing::list, "standing");
    word(standing::show, "standing show", "standing grant");
    word(standing::request, "standing request");
    word(standing::typedRevoke, "standing revoke");
    dialog(RunButtons.SHOW_STANDING, standing::review, standing::granted);
    dialog(
        RunButtons.REVOKE_STANDING,
        visit -> standing.askRevoke(visit, visit.request().value()),
        standing::revoked);
  }

  private void incidentDialogs(OpeningDialog opening) {
    dialog(OpeningDialog.FORM, asked -> opening.ask(asked, ""), opening::sent);
    buttons.put(IncidentButtons.of("show"), asked -> incident.show(asked, asked.request().value()));
    buttons.put(
        IncidentButtons.of("summary"), asked -> incident.summary(asked, asked.request().value()));
    buttons.put(
        IncidentButtons.of("report"), asked -> incident.report(asked, asked.request().value()));
    buttons.put(IncidentButtons.of("more"), incident::more);
    for (IncidentCommands.Form form : IncidentCommands.ALL) {
      String name = IncidentButtons.of(form.word());
      buttons.put(name, asked -> incident.clicked(asked, form));
      forms.put(name, asked -> incident.sent(asked, form));
    }
  }

  /** What can be typed after {@code /runbook}, apart from the commands of incidents. */
  public Set<String> words() {
    return Collections.unmodifiableSet(words.keySet());
  }

  /**
   * Dispatches a request to its dialog.
   *
   * @throws Declined or {@link dev.tasuki.values.error.RunbookException} with the message for the
   *     user
   */
  public SlackReply answer(PersonRequest visit) {
    return switch (visit.request().kind()) {
      case COMMAND -> command(visit);
      case BUTTON -> buttons.getOrDefault(visit.request().name(), Dialogs::unknown).apply(visit);
      case FORM -> forms.getOrDefault(visit.request().name(), Dialogs::unknown).apply(visit);
      case CHOICES -> choices.load(visit);
      case OTHER -> unknown(visit);
    };
  }

  /**
   * Whether the reply may be a window. Slack cannot close one for the user, so none is opened to
   * wait for a reply that is a message.
   */
  public static boolean mayNeedWindow(SlackRequest request) {
    if (request.kind() != SlackRequest.Kind.COMMAND) {
      return !BUTTONS_WITHOUT_WINDOW.contains(request.name());
    }
    String[] line = IncidentDialog.firstWord(TypedCommand.unescaped(request.value()));
    String word = TypedCommand.narrow(line[0]).toLowerCase(Locale.ROOT);
    if (word.matches("incidents?")) {
      return line.length < 2 || !IncidentDialog.isComplete(line[1]);
    }
    return !WORDS_WITHOUT_WINDOW.contains(word) && !(word.equals("status") && line.length > 1);
  }

  /** What a menu offers while its choices cannot be had. */
  public static SlackReply.Options typedOnly(SlackRequest request) {
    return LoadedChoices.withTyped(request, List.of());
  }

  private SlackReply command(PersonRequest visit) {
    String[] line = IncidentDialog.firstWord(TypedCommand.unescaped(visit.request().value()));
    String firstTwo = firstTwo(line);
    if (TypedCommand.narrow(line[0]).matches("(?i)incidents?")) {
      return incident.typed(visit, line.length > 1 ? line[1] : "");
    }
    // The quotes and options of pasted commands are the shell's.
    boolean pasted = TypedCommand.narrow(line[0]).equalsIgnoreCase("do");
    TypedCommand typed = TypedCommand.parse(pasted ? line[0] : visit.request().value());
    BiFunction<PersonRequest, TypedCommand, SlackReply> handler =
        words.getOrDefault(firstTwo, words.get(typed.verb()));
    if (handler == null) {
      throw Declined.usage(
          "dialog.typed.verb",
          typed.verb(),
          NearestName.of(typed.verb(), words.keySet()).orElse("search " + typed.text()));
    }
    return handler.apply(visit, typed);
  }

  private static String firstTwo(String[] line) {
    String second = line.length > 1 ? " " + IncidentDialog.firstWord(line[1])[0] : "";
    return TypedCommand.narrow(line[0] + second).toLowerCase(Locale.ROOT);
  }

  /** Whoever types this may want to end a drill at once, and is told how. */
  private static SlackReply drill(PersonRequest visit, TypedCommand typed) {
    throw Declined.usage("dialog.typed.no-drills");
  }

  private static SlackReply unknown(PersonRequest visit) {
    return new SlackReply.Refused(Declined.usage("dialog.not-ours").markup(visit.language()));
  }

  private void word(BiFunction<PersonRequest, TypedCommand, SlackReply> handler, String... names) {
    Stream.of(names).forEach(name -> words.put(name, handler));
  }

  /** A button that opens a form of the same name. */
  private void dialog(
      String name,
      Function<PersonRequest, SlackReply> clicked,
      Function<PersonRequest, SlackReply> sent) {
    buttons.put(name, clicked);
    forms.put(name, sent);
  }
}
