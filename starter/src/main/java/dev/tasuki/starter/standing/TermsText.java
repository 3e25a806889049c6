package dev.tasuki.starter.standing;

import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.script.PreviewFacts;
import dev.tasuki.protocol.activity.SharedCall;
import dev.tasuki.protocol.api.ScheduleSummary;
import dev.tasuki.protocol.api.StandingView;
import dev.tasuki.protocol.standing.StandingSettings;
import dev.tasuki.runbook.definition.Schedule;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Undo;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.pinned.ActionFacts;
import dev.tasuki.runbook.trigger.ScheduleTimes;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.standing.Loss;
import dev.tasuki.runs.standing.StandingTerms;
import dev.tasuki.runs.standing.ValueBound;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says what a standing approval fixes, what it lets vary, and what may be changed under it.
 *
 * @param steps of the version that it binds; empty if that is neither loaded nor stored
 */
record TermsText(
    StandingSettings settings, StandingTerms terms, Instant requested, Optional<GatedSteps> steps) {
  private static final Pattern STORED_DURATION =
      Pattern.compile("PT(?=\\d)(\\d{1,6}H)?(\\d{1,2}M)?(\\d{1,2}S)?");
  private static final String COMPUTED = "…";
  private static final Text WITHOUT_UNDO = Text.of("standing.section.without-undo");
  private static final Text WITH_UNDO = Text.of("standing.section.with-undo");
  private static final Text READS = Text.of("standing.section.reads");
  private static final Text CLEANUP = Text.of("standing.section.cleanup");

  /**
   * What the requester has chosen comes first, and then the changes, beginning with the gravest.
   */
  List<StandingView.Section> sections() {
    return Stream.of(
            StandingView.Section.of(Text.of("standing.section.when"), occasion()),
            StandingView.Section.of(Text.of("standing.section.varies"), varying()),
            StandingView.Section.of(Text.of("standing.section.limits"), limits()),
            covered(WITHOUT_UNDO),
            covered(WITH_UNDO),
            covered(READS),
            covered(CLEANUP),
            section(Text.of("standing.section.asks"), gated(false).filter(it -> !it.unwinding())),
            StandingView.Section.of(Text.of("standing.section.fixed"), fixed()))
        .filter(section -> !section.lineTexts().isEmpty())
        .toList();
  }

  List<String> scripts() {
    return gated(true)
        .flatMap(it -> GatedSteps.code(it).stream())
        .flatMap(code -> Stream.concat(Stream.of(code.script()), code.probe().stream()))
        .distinct()
        .toList();
  }

  private Stream<PlacedStep> gated(boolean covered) {
    return steps.stream()
        .flatMap(all ->
            all.gated().stream().filter(it -> terms.risk().atLeast(all.risk(it)) == covered));
  }

  private StandingView.Section covered(Text heading) {
    return section(heading, gated(true).filter(it -> heading(it).equals(heading)));
  }

  private StandingView.Section section(Text heading, Stream<PlacedStep> changes) {
    return StandingView.Section.of(heading, changes.map(this::change).distinct().toList());
  }

  /** Leaves out the inputs that are wholly computed, which stand under what may vary. */
  private Text change(PlacedStep placed) {
    Step.Action action = GatedSteps.action(placed);
    SortedMap<String, Object> with = new TreeMap<>(action.with());
    GatedSteps.code(placed)
        .ifPresent(code -> {
          with.put("script", numberOf(code.script()));
          code.probe().ifPresent(probe -> with.put("probe", numberOf(probe)));
        });
    String call =
        with.entrySet().stream()
            .flatMap(TermsText::leaves)
            .map(it -> Map.entry(it.getKey(), withoutExpressions(it.getValue())))
            .filter(it -> !it.getValue().equals(COMPUTED) || it.getKey().contains("."))
            .map(it -> ", " + withoutExpressions(it.getKey()) + "=" + it.getValue())
            .collect(Collectors.joining("", action.action(), ""));
    return Text.of(
        "standing.change",
        action.head().title().map(title -> withoutExpressions(title.text())).orElse(action.name()),
        call);
  }

  /** The values within an input, by paths such as {@code env.DAYS}. */
  private static Stream<Map.Entry<String, String>> leaves(Map.Entry<String, ?> input) {
    if (input.getValue() instanceof Map<?, ?> fields && !fields.isEmpty()) {
      return fields.entrySet().stream()
          .flatMap(it ->
              leaves(
                  Map.entry(
                      input.getKey() + "." + it.getKey(),
                      Objects.<Object>requireNonNullElse(it.getValue(), "null"))));
    }
    return Stream.of(Map.entry(input.getKey(), ValueBound.written(input.getValue())));
  }

  private String numberOf(String script) {
    return scripts().contains(script) ? "#" + (scripts().indexOf(script) + 1) : "…";
  }

  private static String withoutExpressions(String template) {
    return template.replaceAll("\\$\\{(?:[^{}]|\\{[^{}]*+})*+}", COMPUTED);
  }

  private Text heading(PlacedStep placed) {
    ActionFacts facts = steps.orElseThrow().facts(placed);
    if (!facts.risk().changes()) {
      return READS;
    }
    if (placed.unwinding()) {
      return CLEANUP;
    }
    boolean undone =
        GatedSteps.action(placed)
            .undo()
            .map(Undo.BySteps.class::isInstance)
            .orElse(facts.inverse() instanceof Inverse.ByAction);
    return undone ? WITH_UNDO : WITHOUT_UNDO;
  }

  private List<Text> varying() {
    List<String> computed =
        gated(true)
            .filter(it -> !it.unwinding())
            .flatMap(it ->
                GatedSteps.action(it).with().entrySet().stream()
                    .filter(input ->
                        GatedSteps.code(it).isEmpty() || !SharedCall.CODE.contains(input.getKey())))
            .filter(input ->
                ValueBound.written(input.getValue()).contains("${")
                    && !terms.inputs().containsKey(input.getKey()))
            .map(Map.Entry::getKey)
            .distinct()
            .sorted()
            .toList();
    List<Text> lines = new ArrayList<>(bounds(true));
    if (!computed.isEmpty()) {
      lines.add(Text.of("standing.line.computed", String.join(", ", computed)));
    }
    return lines;
  }

  private List<Text> occasion() {
    if (terms.startedBy().startsWith(StandingTerms.BY_ALERT)) {
      return List.of(
          Text.of(
              "standing.line.by-alert",
              terms.startedBy().substring(StandingTerms.BY_ALERT.length())),
          Text.of("standing.line.alerts", terms.alerts().inWords()));
    }
    boolean useless = steps.isPresent() && steps.get().schedules(this::allows).isEmpty();
    if (useless || steps.isEmpty()) {
      return List.of(Text.of(useless ? "standing.line.no-schedule" : "standing.line.by-schedule"));
    }
    return steps.get().schedules(this::allows).stream().map(this::startedBy).toList();
  }

  private Text startedBy(Schedule when) {
    return Text.of(
        "standing.line.schedule",
        when.cron(),
        ScheduleTimes.of(when)
            .next(requested)
            .map(at -> ScheduleSummary.time(at, when.zone()))
            .orElse(when.zone()));
  }

  /** What the requester has chosen and what it is bound to, without its end and the runbook. */
  List<Text> allBounds() {
    List<Text> lines = new ArrayList<>(bounds(true));
    lines.addAll(bounds(false));
    lines.addAll(limits());
    lines.remove(Text.of("standing.line.until", terms.until()));
    lines.add(Text.of("standing.line.alerts", terms.alerts().inWords()));
    lines.add(Text.of("standing.line.risk", terms.risk().word()));
    terms.bindings().forEach((name, digest) -> lines.add(binding(name, digest)));
    lines.addAll(bound());
    return lines;
  }

  private boolean allows(Map<String, Object> values) {
    return terms.whyOutside(values).isEmpty();
  }

  private List<Text> fixed() {
    List<Text> lines = new ArrayList<>(bounds(false));
    terms.bindings().forEach((name, digest) -> lines.add(binding(name, digest)));
    lines.addAll(bound());
    lines.add(
        Text.of(
            "standing.line.version",
            terms.runbook(),
            terms.definition().substring("sha256:".length()).substring(0, 12)));
    return lines;
  }

  private List<Text> bound() {
    return BoundPart.folded(terms.bound().orElse(List.of())).stream()
        .map(it -> Text.of("standing.line.bound", it.inWords(), it.valueInWords()))
        .toList();
  }

  private Text binding(String name, String digest) {
    String[] kindAndName = name.split(" ", 2);
    String key =
        switch (kindAndName[0]) {
          case "runner" -> "standing.line.runner";
          case "access" -> "standing.line.access";
          case "action" -> "standing.line.action";
          default -> "standing.line.target";
        };
    return settings
        .binding(name)
        .filter(it -> Json.digestOfText(it).equals(digest))
        .map(it -> Text.of(key, kindAndName[1], it))
        .orElse(Text.of("standing.rebound", name));
  }

  /** A parameter and an input with the same name and bound share a line. */
  private List<Text> bounds(boolean varying) {
    List<Text> lines = new ArrayList<>();
    terms
        .parameters()
        .forEach((name, bound) -> {
          if (bound.varies() == varying) {
            boolean both = bound.equals(terms.inputs().get(name));
            lines.add(
                Text.of(
                    both ? "standing.line.parameter-and-input" : "standing.line.parameter",
                    name,
                    asTyped(bound).inWords()));
          }
        });
    terms
        .inputs()
        .forEach((name, bound) -> {
          if (bound.varies() == varying && !bound.equals(terms.parameters().get(name))) {
            lines.add(Text.of("standing.line.input", name, bound.inWords()));
          }
        });
    return lines;
  }

  /** Writes durations as {@code 2h}, where a start has {@code PT2H}. */
  static ValueBound asTyped(ValueBound bound) {
    return bound instanceof ValueBound.OneOf listed
        ? new ValueBound.OneOf(
            listed.values().stream()
                .map(it ->
                    STORED_DURATION.matcher(it).matches()
                        ? DurationText.write(Duration.parse(it))
                        : it)
                .toList())
        : bound;
  }

  private List<Text> limits() {
    List<Text> lines =
        new ArrayList<>(
            List.of(
                Text.of("standing.line.counts", terms.mostObjects(), terms.usesPerDay()),
                Text.of("standing.line.until", terms.until())));
    if (gated(true)
        .map(GatedSteps::action)
        .anyMatch(it -> PreviewFacts.isGiven(it.action(), it.with()))) {
      lines.add(Text.of("standing.line.previews"));
    }
    for (Loss loss : Loss.values()) {
      if (terms.losses().contains(loss.word())) {
        lines.add(Text.of("standing.line.loss-accepted", loss.inWords()));
      } else if (gated(true)
          .anyMatch(it -> steps.orElseThrow().facts(it).approvalFacts().contains(loss.fact()))) {
        lines.add(Text.of("standing.line.loss-asks", loss.inWords()));
      }
    }
    return lines;
  }
}
