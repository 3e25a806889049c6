package dev.tasuki.starter.slack.dialog;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.targets.TargetLookup;
import dev.tasuki.runs.signed.ApprovalReference;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.slack.app.SlackApp;
import dev.tasuki.slack.blockkit.StartOffer;
import dev.tasuki.slack.incident.IncidentButtons;
import dev.tasuki.slack.run.RunButtons;
import dev.tasuki.values.problem.NearestName;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The tables of words, buttons and forms. A new one is a line here, and a word also one in help.
 */
public final class Dialogs {
  private static final Set<String> WORDS_WITHOUT_WINDOW =
      Set.of("help", "resume", "on-call", "oncall", "locks");
  private static final Set<String> BUTTONS_WITHOUT_WINDOW =
      Set.of(ApprovalReference.APPROVE, IncidentButtons.of("acknowledge"));

  private final Map<String, BiFunction<PersonRequest, TypedCommand, SlackReply>> words =
      new TreeMap<>();
  private final Map<String, Function<PersonRequest, SlackReply>> buttons = new TreeMap<>();
  private final Map<String, Function<PersonRequest, SlackReply>> forms = new TreeMap<>();
  private final LoadedChoices choices;
  private final IncidentDialog incident;

  public Dialogs(
      RunService service,
      IncidentService incidents,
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

    word((visit, _) -> home.home(visit), "");
    word((visit, _) -> SlackReply.Said.of(visit.text("help")), "help", "--help");
    word(search::typed, "search", "runbooks");
    word(
        (visit, typed) ->
            typed.words().isEmpty() ? search.typed(visit, typed) : start.typed(visit, typed),
        "start",
        "plan");
    word(run::status, "status", "runs");
    word((visit, _) -> home.mine(visit), "mine");
    word(run::show, "show", "approve", "answer", "retry", "skip", "done", "undo", "pass");
    word(run::deny, "deny");
    word(pause::typed, "pause", "resume");
    word(new OnCallDialog(service, clock)::typed, "on-call", "oncall");
    word(held::typedStop, "stop", "abort");
    word((visit, _) -> home.locks(visit), "locks");

    buttons.put(SlackApp.ABOUT, search::aboutMessage);
    buttons.put(RunButtons.DETAILS, run::details);
    buttons.put(ListPage.NEXT, home::next);
    buttons.put(RunButtons.EXECUTE, start::execute);
    buttons.put(RunButtons.FIX, visit -> start.fix(visit, run));
    buttons.put(StartOffer.ACTION, form::offered);
    buttons.put(StartForm.TARGET, form::targetChosen);
    buttons.put(ApprovalReference.APPROVE, decision::approve);
    forms.put(SearchDialog.FORM, search::sent);

    dialog(StartForm.FORM, form::reopen, start::filledIn);
    dialog(StartDialog.PLAN, start::plan, start::confirmed);
    dialog(ApprovalReference.APPROVE_TYPED, decision::askName, decision::named);
    dialog(ApprovalReference.DENY, decision::askReason, decision::denied);
    dialog(DecisionDialog.BREAK_GLASS, decision::askBreakGlass, decision::breakGlass);
    dialog(RunButtons.ANSWER, answer::ask, answer::sent);
    dialog(RunButtons.PAUSE, pause::askPause, pause::sent);
    dialog(RunButtons.RESUME, pause::askResume, pause::sent);
    dialog(RunButtons.STOP, held::askStop, held::stopped);
    incidentDialogs(new OpeningDialog(incidents, configuration));
    for (WayOn way : WayOn.values()) {
      dialog(
          RunButtons.way(way.word()),
          visit -> held.ask(visit, way),
          visit -> held.ordered(visit, way));
    }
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
      dialog(
          IncidentButtons.of(form.word()),
          asked -> incident.clicked(asked, form),
          asked -> incident.sent(asked, form));
    }
  }

  /**
   * Does what was asked for.
   *
   * @throws Declined or {@link dev.tasuki.problem.RunbookException} with what the person is told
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
    if (TypedCommand.narrow(line[0]).matches("(?i)incidents?")) {
      return incident.typed(visit, line.length > 1 ? line[1] : "");
    }
    TypedCommand typed = TypedCommand.parse(visit.request().value());
    BiFunction<PersonRequest, TypedCommand, SlackReply> handler = words.get(typed.verb());
    if (handler == null) {
      throw Declined.usage(
          "typed.verb",
          typed.verb(),
          NearestName.of(typed.verb(), words.keySet()).orElse("search " + typed.text()));
    }
    return handler.apply(visit, typed);
  }

  private static SlackReply unknown(PersonRequest visit) {
    return new SlackReply.Refused(Declined.usage("not-ours").markup(visit.texts()));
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
