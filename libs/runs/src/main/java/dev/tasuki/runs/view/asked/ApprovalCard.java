package dev.tasuki.runs.view.asked;

import static dev.tasuki.runs.view.asked.CardRow.Place.DECISION;
import static dev.tasuki.runs.view.asked.CardRow.Place.DETAIL;
import static dev.tasuki.runs.view.asked.CardRow.Place.SUBJECT;
import static dev.tasuki.runs.view.asked.CardRow.Place.WARNING;

import dev.tasuki.catalogue.script.PreviewFacts;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepHeading;
import dev.tasuki.runs.view.loop.RepeatedCode;
import dev.tasuki.runs.view.parts.ApprovedTime;
import dev.tasuki.runs.view.parts.CleanupStep;
import dev.tasuki.runs.view.parts.CoveredStep;
import dev.tasuki.runs.view.parts.ExcludedApprover;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.run.StepTitles;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import dev.tasuki.values.type.VisibleText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * An open approval request, as approvers must see it.
 *
 * @param headline the first line of the gate's text
 * @param explanation its other lines, and a last one that says so if the text was cut
 * @param lead stands above the changes; where there are none, it says what an approval leads to
 * @param changes in the order in which they would be made
 */
public record ApprovalCard(
    String headline,
    List<String> explanation,
    PreviewCards previews,
    String lead,
    List<AskedChange> changes,
    List<Cleanup> cleanups,
    List<ScriptCard> scripts,
    List<CardRow> rows)
    implements AskedCard {
  private static final int CHIEF_EFFECTS = 3;
  private static final int NAMED_CHANGES = 4;
  private static final int NAMED_PARTS = 20;
  private static final int LONGEST_SHARES = 100;

  /**
   * A step that the approval covers too.
   *
   * @param always whether it runs in any case, and not only to undo a change
   * @param step for the technical details
   */
  public record Cleanup(String title, boolean always, CleanupStep step) {
    /** Without what {@link ApprovalCard#scripts} shows. */
    public SortedMap<String, Object> input() {
      return ScriptCard.otherInputs(step.action(), step.input());
    }
  }

  /**
   * The card of one request.
   *
   * @param times rewrites the times in a sentence, which are in UTC, for the reader
   */
  public static ApprovalCard of(
      RunView run, OpenApproval asked, Locale language, UnaryOperator<String> times) {
    OpenApproval request = RepeatedCode.everywhere(asked);
    // A rerun adds its shares to the text that the run has cut.
    String ask = ShortText.of(request.ask(), OpenApproval.LONGEST_ASK + LONGEST_SHARES);
    LoopRows loops = new LoopRows(request, language);
    boolean sameDryRun = dryRuns(request, language).size() == 1;
    List<ShownScript> scripts = scripts(run, request, language);
    List<AskedChange> changes =
        request.steps().stream()
            .map(step ->
                AskedChange.of(
                        step,
                        title(run, step.path(), step.action(), language),
                        sameDryRun,
                        language,
                        times)
                    .forItems(
                        run.leftOut().isPresent() ? loops.itemsLike(step.path()) : 1, language))
            .toList();
    return new ApprovalCard(
        ask.lines().findFirst().orElse(""),
        explanation(ask, language),
        previews(run, request, language),
        Text.of(request.steps().isEmpty() ? "asked.lead.none" : "asked.lead").in(language),
        changes,
        request.asides().stream().map(aside -> cleanup(run, aside, language)).toList(),
        ScriptCard.of(scripts, language),
        rowsOf(run, request, changes, scripts, language, times));
  }

  private static List<String> explanation(String ask, Locale language) {
    List<String> lines = new ArrayList<>(ask.lines().skip(1).dropWhile(String::isBlank).toList());
    // A cut that would split a character is made one place earlier.
    if (ask.indexOf('…', OpenApproval.LONGEST_ASK - 2) >= 0) {
      lines.add(Text.of("asked.text-cut", OpenApproval.LONGEST_ASK).in(language));
    }
    return List.copyOf(lines);
  }

  private static PreviewCards previews(RunView run, OpenApproval request, Locale language) {
    List<PreviewCards.Source> sources = new ArrayList<>();
    for (CoveredStep step : request.steps()) {
      Text title = Text.of("asked.preview.title", title(run, step.path(), step.action(), language));
      PreviewFacts.of(step.action(), step.input())
          .map(it -> new PreviewCards.Source(title.in(language), it))
          .ifPresent(sources::add);
    }
    return PreviewCards.of(sources, true, language);
  }

  private static List<ShownScript> scripts(RunView run, OpenApproval request, Locale language) {
    List<ShownScript> steps = new ArrayList<>();
    for (CoveredStep step : request.steps()) {
      if (ScriptRules.applyTo(step.action())) {
        steps.add(
            new ShownScript(
                title(run, step.path(), step.action(), language),
                step.action(),
                step.input(),
                step.facts()));
      }
    }
    for (CleanupStep step : request.asides()) {
      if (ScriptRules.applyTo(step.action())) {
        steps.add(
            new ShownScript(
                cleanup(run, step, language).title(),
                step.action(),
                step.input(),
                new TreeMap<>()));
      }
    }
    return steps;
  }

  /** Empty if there is only one change, whose own line says as much. */
  private static String withoutUndo(List<AskedChange> changes, Locale language) {
    List<String> titles =
        riskiestFirst(changes).stream()
            .filter(change -> changes.size() > 1 && change.isFinal())
            .map(AskedChange::title)
            .distinct()
            .toList();
    String named =
        String.join(
            Text.of("view.change.between").in(language),
            titles.stream().limit(NAMED_CHANGES).toList());
    return titles.size() > NAMED_CHANGES
        ? Text.of("view.items.names", named, titles.size() - NAMED_CHANGES).in(language)
        : named;
  }

  /** The reasons for which authors have waived the binding of called files. */
  private static List<String> waivers(List<ShownScript> scripts, Locale language) {
    return scripts.stream()
        .filter(it -> it.input().containsKey(RunScript.UNBOUND))
        .map(it ->
            Text.of(
                    "asked.unpinned",
                    it.title(),
                    VisibleText.of(String.valueOf(it.input().get(RunScript.UNBOUND))))
                .in(language))
        .distinct()
        .toList();
  }

  private static List<String> bound(
      OpenApproval request, Predicate<BoundPart> wanted, Locale language) {
    List<Text> lines =
        request.bound().stream()
            .filter(wanted)
            .map(it ->
                it.unread()
                    ? Text.of("asked.unread", it.inWords())
                    : Text.join(": ", it.inWords(), it.valueInWords()))
            .distinct()
            .toList();
    return ShortList.ofTexts(lines, NAMED_PARTS).stream().map(it -> it.in(language)).toList();
  }

  private static List<String> rights(RightsWarning kind, OpenApproval request, Locale language) {
    return kind.lines(request.steps()).stream().map(it -> it.in(language)).toList();
  }

  /** A new field of an approval request gets its row here. */
  private static List<CardRow> rowsOf(
      RunView run,
      OpenApproval request,
      List<AskedChange> changes,
      List<ShownScript> scripts,
      Locale language,
      UnaryOperator<String> times) {
    CardRows rows = new CardRows(language, times);
    rows.add(
        WARNING,
        "hosting",
        HostingWarning.lines(request.steps()).stream().map(it -> it.in(language)).toList());
    rows.add(WARNING, "rights-missing", rights(RightsWarning.MISSING, request, language));
    rows.add(
        WARNING,
        request.revision() == 1 ? "why-asked" : "differences",
        request.differenceTexts().stream()
            .map(StepTitles.of(run)::in)
            .map(it -> it.in(language, times))
            .toList());
    rows.add(WARNING, "no-undo", withoutUndo(changes, language));
    rows.add(WARNING, "unpinned", waivers(scripts, language));
    rows.add(WARNING, "unread", bound(request, BoundPart::unread, language));
    request.time().ifPresent(time -> addTime(rows, run, time, language));
    if (run.target().isPlace()) {
      rows.add(SUBJECT, "target", run.target().withEnvironment());
    }
    rows.add(SUBJECT, "risk", ChangeWords.risk(request.risk(), language));
    List<String> dryRuns = dryRuns(request, language);
    if (dryRuns.size() == 1) {
      rows.add(SUBJECT, "dry-run", dryRuns);
    }
    rows.add(SUBJECT, "rights-unchecked", rights(RightsWarning.UNCHECKED, request, language));
    rows.add(SUBJECT, "commit", bound(request, BoundPart::namesFolder, language));
    rows.add(SUBJECT, "called", bound(request, it -> it.namesFile() && !it.unread(), language));
    new LoopRows(request, language).addTo(rows);
    if (run.start().requester().confirmsAlone()) {
      rows.add(DECISION, "needs", Text.of("asked.alone").in(language));
    } else {
      rows.add(DECISION, "needs", ChangeWords.approvers(request.approvals(), language));
      rows.add(DECISION, "excluded", excluded(run, request, language));
    }
    if (!request.approved().isEmpty()) {
      String names = String.join(", ", request.approved());
      rows.add(
          DECISION,
          "approved",
          Text.of("asked.approved", names, request.given(), request.approvals().size())
              .in(language));
      rows.add(DECISION, "missing", ChangeWords.approvers(request.missing(), language));
    }
    rows.add(DECISION, "expires", request.expires());
    if (request.escalated()) {
      rows.add(DECISION, "escalated", Text.of("asked.escalated").in(language));
    }
    if (!request.confirm().isEmpty()) {
      rows.add(DECISION, "confirm", Text.of("asked.confirm", request.confirm()).in(language));
    }
    rows.add(
        DETAIL, "places", bound(request, it -> !it.namesFile() && !it.namesFolder(), language));
    rows.add(DETAIL, "since", request.asked());
    rows.add(
        DETAIL,
        "digest",
        Text.of("asked.digest", digits(request), request.revision()).in(language));
    return rows.list();
  }

  private static void addTime(CardRows rows, RunView run, ApprovedTime time, Locale language) {
    rows.add(
        SUBJECT,
        "time",
        Text.of(
                time.longest().equals(time.length()) ? "asked.time.fixed" : "asked.time",
                DurationText.write(time.length()),
                DurationText.write(time.longest()))
            .in(language));
    rows.add(
        SUBJECT,
        "way-back",
        time.wayBackTexts().stream()
            .map(StepTitles.of(run)::in)
            .map(it -> VisibleText.of(it.in(language)))
            .toList());
  }

  /** Enough hexadecimal digits of its digest to tell two approval requests apart. */
  public static String digits(OpenApproval request) {
    String digits = request.digest().substring(request.digest().indexOf(':') + 1);
    return digits.substring(0, Math.min(12, digits.length()));
  }

  /** For a front end that has no room for all: approvers have to see the riskiest. */
  public List<AskedChange> riskiestFirst() {
    return riskiestFirst(changes);
  }

  /**
   * For a notification: the first effect of each action, before the details of any. Of two changes
   * with the same risk the later one leads, since the earlier one prepares it, as a drain prepares
   * a termination.
   */
  public List<String> chiefEffects() {
    Set<String> actions = new HashSet<>();
    List<String> chief = new ArrayList<>();
    List<String> details = new ArrayList<>();
    for (AskedChange change : riskiestFirst(changes.reversed())) {
      for (String effect : change.summary()) {
        (actions.add(change.step().action() + " " + change.risk()) ? chief : details).add(effect);
      }
    }
    return Stream.concat(chief.stream(), details.stream()).limit(CHIEF_EFFECTS).toList();
  }

  private static List<AskedChange> riskiestFirst(List<AskedChange> changes) {
    return changes.stream().sorted(Comparator.comparingInt(AskedChange::rank).reversed()).toList();
  }

  private static List<String> dryRuns(OpenApproval request, Locale language) {
    return request.steps().stream()
        .map(step -> ChangeWords.dryRun(step, language))
        .distinct()
        .toList();
  }

  /**
   * A request that an earlier release has stored does not list the requester. Names with a colon
   * are of alerts and schedules, which decide nothing anyway.
   */
  private static List<String> excluded(RunView run, OpenApproval request, Locale language) {
    List<ExcludedApprover> all =
        request.excluded().isEmpty()
            ? List.of(
                new ExcludedApprover(
                    run.start().requester().name(), ExcludedApprover.Why.REQUESTER, ""))
            : request.excluded();
    Map<String, ExcludedApprover.Why> once = new LinkedHashMap<>();
    all.stream()
        .filter(one -> !one.person().contains(":"))
        .forEach(one ->
            once.merge(
                one.person(),
                one.why(),
                (first, next) -> next == ExcludedApprover.Why.REQUESTER ? next : first));
    return once.entrySet().stream()
        .map(one -> Text.of("asked.excluded." + one.getValue().word(), one.getKey()).in(language))
        .toList();
  }

  private static Cleanup cleanup(RunView run, CleanupStep aside, Locale language) {
    boolean undoes = aside.role().equals("undo");
    String path = undoes ? aside.path().replaceFirst("/undo(/.*)?$", "") : aside.path();
    String title = title(run, path, aside.action(), language);
    if (undoes && !hasStep(run, path)) {
      return new Cleanup(Text.of("asked.cleanup.undo-by", title).in(language), false, aside);
    }
    return new Cleanup(
        Text.of(undoes ? "asked.cleanup.undo" : "asked.cleanup.finally", title).in(language),
        !undoes,
        aside);
  }

  /** A step that the tree does not have, such as one in a loop, is called by its action. */
  private static String title(RunView run, String path, String action, Locale language) {
    return hasStep(run, path)
        ? StepHeading.named(run, path, language)
        : StepHeading.untitled("other", action, path, language);
  }

  private static boolean hasStep(RunView run, String path) {
    return run.steps().stream().anyMatch(step -> step.path().equals(path));
  }
}
