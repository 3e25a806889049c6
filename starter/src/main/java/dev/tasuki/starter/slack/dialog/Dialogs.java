package dev.tasuki.starter.slack.dialog;

import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.command.CommandGap;
import dev.tasuki.protocol.command.FrontEnd;
import dev.tasuki.protocol.command.UserCommand;
import dev.tasuki.runs.signed.ApprovalReference;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.slack.app.SlackApp;
import dev.tasuki.slack.blockkit.StartOffer;
import dev.tasuki.slack.incident.IncidentButtons;
import dev.tasuki.slack.run.RunButtons;
import dev.tasuki.starter.slack.help.SlackHelp;
import dev.tasuki.starter.standing.StandingService;
import dev.tasuki.starter.status.StatusService;
import dev.tasuki.values.problem.NearestName;
import java.time.InstantSource;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The tables of words, buttons and forms, by the commands that they stand for. A new one is a line
 * here, and a word also one in {@link SlackHelp}.
 */
public final class Dialogs {
  private static final Set<String> WORDS_WITHOUT_WINDOW =
      Set.of(
          "help",
          "resume",
          "on-call",
          "oncall",
          "locks",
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
  private final Set<UserCommand> offered = EnumSet.noneOf(UserCommand.class);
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
    AnswerDialog answer = new AnswerDialog(service);
    PauseDialog pause = new PauseDialog(service);

    alias((visit, _) -> home.home(visit), "");
    alias(
        (visit, typed) -> SlackReply.Said.of(SlackHelp.about(typed.words(), visit.language())),
        "help",
        "--help");
    alias((visit, _) -> home.mine(visit), "mine");
    word(UserCommand.LIST_FAILURES, (visit, _) -> home.home(visit));
    word(UserCommand.LIST_TEMPORARY, (visit, _) -> home.home(visit));
    word(UserCommand.FIND_RUNBOOKS, search::typed, "search");
    for (UserCommand command : List.of(UserCommand.START, UserCommand.PLAN)) {
      word(
          command,
          (visit, typed) ->
              typed.words().isEmpty() ? search.typed(visit, typed) : start.typed(visit, typed));
    }
    word(UserCommand.RERUN, start::typedAgain);
    buttons.put(RunButtons.AGAIN, visit -> start.again(visit, visit.request().value()));
    DelayedDialog delayed = new DelayedDialog(service);
    word(UserCommand.LIST_DELAYED, delayed::list);
    word(UserCommand.CANCEL_DELAYED, delayed::typedCancel);
    buttons.put(DelayedDialog.CANCEL, visit -> delayed.cancel(visit, visit.request().value()));
    word(UserCommand.LIST_RUNS, run::status, "status");
    word(UserCommand.SHOW_RUN, run::show);
    word(UserCommand.APPROVE, run::show);
    word(UserCommand.ANSWER, run::show);
    word(UserCommand.DENY, run::deny);
    word(UserCommand.REVIEW, decision::askReview);
    word(UserCommand.PAUSE, pause::typed);
    word(UserCommand.RESUME, pause::typed);
    for (WayOn way : WayOn.values()) {
      word(UserCommand.of(way), way == WayOn.ABORT ? held::typedStop : run::show);
      dialog(
          RunButtons.way(way.word()),
          visit -> held.ask(visit, way),
          visit -> held.ordered(visit, way));
    }
    alias(held::typedStop, "stop");
    word(UserCommand.RERUN_FAILED, run::typedRerun);
    dialog(RunButtons.RERUN, visit -> run.askRerun(visit, visit.request().value()), run::rerun);
    OnCallDialog onCall = new OnCallDialog(service, clock);
    word(UserCommand.LIST_ON_CALL, onCall::typed, "oncall");
    word(UserCommand.TAKE_SHIFT, onCall::typed);
    word(UserCommand.GIVE_BACK_SHIFT, onCall::typed);
    word(UserCommand.LIST_LOCKS, home::locks);
    statusWords(new StatusDialog(status));
    standingDialogs(new StandingDialog(standing, configuration, clock));

    buttons.put(SlackApp.ABOUT, search::aboutMessage);
    buttons.put(RunButtons.DETAILS, run::details);
    buttons.put(ListPage.NEXT, home::next);
    buttons.put(RunButtons.EXECUTE, start::execute);
    button(UserCommand.FIX, RunButtons.FIX, visit -> start.fix(visit, run));
    buttons.put(StartOffer.ACTION, form::offered);
    buttons.put(StartForm.TARGET, form::targetChosen);
    buttons.put(ApprovalReference.APPROVE, decision::approve);
    forms.put(SearchDialog.FORM, search::sent);
    forms.put(DecisionDialog.REVIEW, decision::reviewed);
    dialog(StartForm.FORM, form::reopen, start::filledIn);
    dialog(StartDialog.PLAN, start::plan, start::confirmed);
    dialog(ApprovalReference.APPROVE_TYPED, decision::askName, decision::named);
    dialog(ApprovalReference.DENY, decision::askReason, decision::denied);
    button(UserCommand.BREAK_GLASS, DecisionDialog.BREAK_GLASS, decision::askBreakGlass);
    forms.put(DecisionDialog.BREAK_GLASS, decision::breakGlass);
    dialog(RunButtons.ANSWER, answer::ask, answer::sent);
    dialog(RunButtons.PAUSE, pause::askPause, pause::sent);
    dialog(RunButtons.RESUME, pause::askResume, pause::sent);
    dialog(RunButtons.STOP, held::askStop, held::stopped);
    incidentDialogs(new OpeningDialog(incidents, configuration));
  }

  private void statusWords(StatusDialog status) {
    word(UserCommand.LIST_ALERTS, status::alerts);
    word(UserCommand.LIST_FREEZES, status::freezes);
    word(UserCommand.DECLARE_FREEZE, status::declare);
    word(UserCommand.LIFT_FREEZE, status::lift);
    word(UserCommand.LIST_BREAKERS, status::breakers);
    word(UserCommand.CLOSE_BREAKER, status::close);
    word(UserCommand.TAKE_LOCK, status::take);
    word(UserCommand.LIST_SCHEDULES, status::schedules);
    word(UserCommand.PAUSE_SCHEDULE, status::pause);
    word(UserCommand.RESUME_SCHEDULE, status::resume);
    word(UserCommand.SHOW_READINESS, status::readiness);
  }

  private void standingDialogs(StandingDialog standing) {
    word(UserCommand.LIST_STANDING, standing::list);
    word(UserCommand.SHOW_STANDING, standing::show);
    word(UserCommand.GRANT_STANDING, standing::show);
    word(UserCommand.REQUEST_STANDING, standing::request);
    word(UserCommand.REVOKE_STANDING, standing::typedRevoke);
    dialog(RunButtons.SHOW_STANDING, standing::review, standing::granted);
    dialog(
        RunButtons.REVOKE_STANDING,
        visit -> standing.askRevoke(visit, visit.request().value()),
        standing::revoked);
  }

  private void incidentDialogs(OpeningDialog opening) {
    offered.addAll(incident.words().keySet());
    dialog(OpeningDialog.FORM, asked -> opening.ask(asked, ""), opening::sent);
    buttons.put(IncidentButtons.of("show"), asked -> incident.show(asked, asked.request().value()));
    buttons.put(
        IncidentButtons.of("summary"), asked -> incident.summary(asked, asked.request().value()));
    buttons.put(
        IncidentButtons.of("report"), asked -> incident.report(asked, asked.request().value()));
    buttons.put(IncidentButtons.of("more"), incident::more);
    for (IncidentCommands.Form form : IncidentCommands.ALL) {
      String name = IncidentButtons.of(form.word());
      button(UserCommand.ofIncident(form.word()), name, asked -> incident.clicked(asked, form));
      forms.put(name, asked -> incident.sent(asked, form));
    }
  }

  /** What can be typed after {@code /runbook}, apart from the commands of incidents. */
  public Set<String> words() {
    return Collections.unmodifiableSet(words.keySet());
  }

  /** The commands that have a word or a button. */
  public Set<UserCommand> offered() {
    return Collections.unmodifiableSet(offered);
  }

  /**
   * Dispatches a request to its dialog.
   *
   * @throws Declined or {@link dev.tasuki.problem.RunbookException} with the message for the user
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
    Optional<CommandGap> gap = UserCommand.named(firstTwo).flatMap(FrontEnd.SLACK::gap);
    if (gap.isPresent()) {
      throw Declined.usage("dialog.typed.gap", firstTwo, gap.get().why(visit.language()));
    }
    if (TypedCommand.narrow(line[0]).matches("(?i)incidents?")) {
      return incident.typed(visit, line.length > 1 ? line[1] : "");
    }
    TypedCommand typed = TypedCommand.parse(visit.request().value());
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

  private static SlackReply unknown(PersonRequest visit) {
    return new SlackReply.Refused(Declined.usage("dialog.not-ours").markup(visit.language()));
  }

  private void word(
      UserCommand command,
      BiFunction<PersonRequest, TypedCommand, SlackReply> handler,
      String... aliases) {
    offered.add(command);
    words.put(command.words(), handler);
    alias(handler, aliases);
  }

  /** Registers the button for a command, which may or may not also have a typed form. */
  private void button(
      UserCommand command, String name, Function<PersonRequest, SlackReply> clicked) {
    offered.add(command);
    buttons.put(name, clicked);
  }

  /** Words that only Slack has. */
  private void alias(BiFunction<PersonRequest, TypedCommand, SlackReply> handler, String... names) {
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
