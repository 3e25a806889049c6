package dev.tasuki.starter.standing;

import dev.tasuki.catalogue.Inverse;
import dev.tasuki.protocol.activity.SharedCall;
import dev.tasuki.protocol.api.StandingView;
import dev.tasuki.protocol.standing.StandingSettings;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Undo;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.pinned.ActionFacts;
import dev.tasuki.runs.standing.Loss;
import dev.tasuki.runs.standing.StandingTerms;
import dev.tasuki.runs.standing.ValueBound;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says what a standing approval fixes, what it lets vary, and what may be changed under it.
 *
 * @param steps empty if the runbook is no longer the one that it binds
 */
record TermsText(StandingSettings settings, StandingTerms terms, Optional<GatedSteps> steps) {
  private static final int LONGEST_BINDING = 600;

  List<StandingView.Section> sections() {
    return Stream.of(
            StandingView.Section.of(Text.of("standing.section.changes"), changes(true)),
            StandingView.Section.of(Text.of("standing.section.varies"), varying()),
            StandingView.Section.of(Text.of("standing.section.fixed"), fixed()),
            StandingView.Section.of(Text.of("standing.section.limits"), limits()),
            StandingView.Section.of(Text.of("standing.section.asks"), changes(false)))
        .filter(section -> !section.lines().isEmpty())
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
        .flatMap(
            all ->
                all.gated().stream().filter(it -> terms.risk().atLeast(all.risk(it)) == covered));
  }

  private List<Text> changes(boolean covered) {
    return gated(covered)
        .filter(it -> covered || !it.unwinding())
        .map(this::change)
        .distinct()
        .toList();
  }

  private Text change(PlacedStep placed) {
    Step.Action action = GatedSteps.action(placed);
    SortedMap<String, Object> with = new TreeMap<>(action.with());
    GatedSteps.code(placed)
        .ifPresent(
            code -> {
              with.put("script", numberOf(code.script()));
              code.probe().ifPresent(probe -> with.put("probe", numberOf(probe)));
            });
    String inputs =
        with.entrySet().stream()
            .map(it -> it.getKey() + "=" + withoutExpressions(ValueBound.written(it.getValue())))
            .collect(Collectors.joining(", "));
    return Text.of(
        "standing.change",
        action.head().title().map(title -> withoutExpressions(title.text())).orElse(action.name()),
        undo(placed),
        action.action(),
        inputs);
  }

  private String numberOf(String script) {
    return scripts().contains(script) ? "#" + (scripts().indexOf(script) + 1) : "…";
  }

  private static String withoutExpressions(String template) {
    return template.replaceAll("\\$\\{(?:[^{}]|\\{[^{}]*+})*+}", "…");
  }

  private Text undo(PlacedStep placed) {
    ActionFacts facts = steps.orElseThrow().facts(placed);
    if (!facts.risk().changes()) {
      return Text.of("standing.change.reads");
    }
    if (placed.unwinding()) {
      return Text.of("standing.change.cleanup");
    }
    boolean undone =
        GatedSteps.action(placed)
            .undo()
            .map(Undo.BySteps.class::isInstance)
            .orElse(facts.inverse() instanceof Inverse.ByAction);
    return Text.of(undone ? "standing.change.with-undo" : "standing.change.without-undo");
  }

  private List<Text> varying() {
    List<String> computed =
        gated(true)
            .filter(it -> !it.unwinding())
            .flatMap(
                it ->
                    GatedSteps.action(it).with().entrySet().stream()
                        .filter(
                            input ->
                                GatedSteps.code(it).isEmpty()
                                    || !SharedCall.CODE.contains(input.getKey())))
            .filter(
                input ->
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

  private List<Text> fixed() {
    List<Text> lines = new ArrayList<>();
    lines.add(
        Text.of(
            "standing.line.version",
            terms.runbook(),
            terms.definition().substring("sha256:".length()).substring(0, 12)));
    lines.add(
        byAlert()
            ? Text.of(
                "standing.line.by-alert",
                terms.startedBy().substring(StandingTerms.BY_ALERT.length()))
            : Text.of("standing.line.by-schedule"));
    terms
        .bindings()
        .forEach(
            (name, digest) ->
                lines.add(
                    settings
                        .binding(name)
                        .filter(it -> Json.digestOfText(it).equals(digest))
                        .map(it -> Text.literal(name + ": " + ShortText.of(it, LONGEST_BINDING)))
                        .orElse(Text.of("standing.rebound", name))));
    lines.addAll(bounds(false));
    return lines;
  }

  private boolean byAlert() {
    return terms.startedBy().startsWith(StandingTerms.BY_ALERT);
  }

  private List<Text> bounds(boolean varying) {
    return Stream.of(
            Stream.of(terms.alerts())
                .filter(it -> byAlert() && it.varies() == varying)
                .map(it -> Text.of("standing.line.alerts", it.inWords())),
            lines("standing.line.parameter", terms.parameters(), varying),
            lines("standing.line.input", terms.inputs(), varying))
        .flatMap(lines -> lines)
        .toList();
  }

  private static Stream<Text> lines(String key, Map<String, ValueBound> bounds, boolean varying) {
    return bounds.entrySet().stream()
        .filter(it -> it.getValue().varies() == varying)
        .map(it -> Text.of(key, it.getKey(), it.getValue().inWords()));
  }

  private List<Text> limits() {
    List<Text> lines =
        new ArrayList<>(
            List.of(
                Text.of("standing.line.counts", terms.mostObjects(), terms.usesPerDay()),
                Text.of("standing.line.until", terms.until())));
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
