package dev.tasuki.runbook.trigger;

import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.definition.Trigger;
import dev.tasuki.runbook.definition.TriggerStart;
import dev.tasuki.runbook.expression.AlterationTracer;
import dev.tasuki.runbook.expression.Bindings;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.altered.Alteration;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Matches an alert against a runbook's triggers. */
public final class TriggerMatcher {
  /** Source of a trigger → other sources whose alerts come in its form, or by way of it. */
  private static final Map<String, List<String>> ALSO =
      Map.of(
          "alertmanager",
          List.of("grafana"),
          "sns",
          List.of("cloudwatch"),
          "eventbridge",
          List.of("cloudwatch", "guardduty", "health"));

  /** The target of a trigger that starts a run on each cluster that the alert may be about. */
  private static final String EACH_CLUSTER = "${alert.clusters}";

  private TriggerMatcher() {}

  /** Whether a trigger is asked about the alerts of a source. */
  public static boolean hears(Trigger trigger, String source) {
    return trigger.source().equals(source)
        || trigger.source().equals(Trigger.ANY_SOURCE)
        || ALSO.getOrDefault(trigger.source(), List.of()).contains(source);
  }

  /**
   * Evaluates a trigger, and returns one match per target; empty if its {@code when} is false.
   *
   * @throws RunbookException if evaluation fails, including when {@code when} reads a field that
   *     the alert lacks
   */
  public static List<Match> ask(
      RunbookDefinition runbook, Trigger trigger, SortedMap<String, Object> alert) {
    Bindings bindings = Bindings.of(Map.of("alert", alert));
    return Expressions.test(trigger.when(), bindings)
        ? match(runbook, trigger, alert, bindings)
        : List.of();
  }

  /**
   * A run requested by a trigger.
   *
   * @param targetName the cluster or account; {@code none} for a runbook without a target
   * @param parameters unvalidated JSON values, omitting those that the alert lacks
   * @param start the highest start mode that the trigger allows
   * @param with the templates that gave the parameters
   */
  public record Match(
      String targetName,
      SortedMap<String, Object> parameters,
      TriggerStart start,
      SortedMap<String, Object> with) {
    public Match {
      parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
    }

    /** Says which parameters come from the altered fields of the alert. */
    public SortedMap<String, Alteration> altered(
        SortedMap<String, Object> alert, Alterations fields) {
      AlterationTracer tracer =
          new AlterationTracer(
              Bindings.of(Map.of("alert", alert)), fields.under("alert"), false, true);
      SortedMap<String, Alteration> altered = new TreeMap<>();
      with.forEach(
          (name, template) -> tracer.of(template).first().ifPresent(it -> altered.put(name, it)));
      return altered;
    }
  }

  /**
   * The result of matching an alert against a runbook's triggers.
   *
   * @param matches in trigger order
   * @param failures for each matching trigger that cannot start a run, a sentence on what the alert
   *     lacks
   */
  public record Found(List<Match> matches, List<Text> failures) {
    public Found {
      matches = List.copyOf(matches);
      failures = List.copyOf(failures);
    }
  }

  /**
   * Evaluates each trigger of this source independently. If {@code when} reads a field that the
   * alert lacks, the trigger does not match. If a matching trigger's target or required parameter
   * does, that is a failure.
   */
  public static Found match(
      RunbookDefinition runbook, String source, SortedMap<String, Object> alert) {
    return match(runbook, source, alert, false);
  }

  /**
   * Like {@link #match(RunbookDefinition, String, SortedMap)}.
   *
   * @param otherwise whether to evaluate the fallback triggers instead of the regular ones
   */
  public static Found match(
      RunbookDefinition runbook,
      String source,
      SortedMap<String, Object> alert,
      boolean otherwise) {
    Bindings bindings = Bindings.of(Map.of("alert", alert));
    List<Match> matches = new ArrayList<>();
    List<Text> failures = new ArrayList<>();
    for (Trigger trigger : runbook.triggers()) {
      if (!hears(trigger, source) || trigger.otherwise() != otherwise) {
        continue;
      }
      try {
        if (holds(trigger, bindings)) {
          matches.addAll(match(runbook, trigger, alert, bindings));
        }
      } catch (RunbookException e) {
        failures.add(e.text());
      }
    }
    return new Found(matches, failures);
  }

  /**
   * What a schedule starts; empty where its {@code when} is false.
   *
   * @throws RunbookException where it reads an alert: there is none
   */
  public static Optional<Match> scheduled(RunbookDefinition runbook, Trigger trigger) {
    Bindings bindings = Bindings.of(Map.of("alert", Map.of()));
    return Expressions.test(trigger.when(), bindings)
        ? match(runbook, trigger, new TreeMap<>(), bindings).stream().findFirst()
        : Optional.empty();
  }

  private static boolean holds(Trigger trigger, Bindings bindings) {
    try {
      return Expressions.test(trigger.when(), bindings);
    } catch (RunbookException e) {
      if (Expressions.lacksKey(e)) {
        return false;
      }
      throw e;
    }
  }

  private static List<Match> match(
      RunbookDefinition runbook,
      Trigger trigger,
      SortedMap<String, Object> alert,
      Bindings bindings) {
    List<String> targets =
        trigger
            .target()
            .map(template -> targets(template, alert, bindings))
            .orElse(List.of(Target.none().name()));
    SortedMap<String, Object> parameters = parameters(runbook, trigger, alert, bindings);
    return targets.stream()
        .map(target -> new Match(target, parameters, trigger.start(), trigger.with()))
        .toList();
  }

  private static List<String> targets(
      Template template, SortedMap<String, Object> alert, Bindings bindings) {
    if (template.text().strip().equals(EACH_CLUSTER)) {
      // Without any, the alert's own words lead to a message that says what is not configured.
      return alert.get("clusters") instanceof List<?> clusters && !clusters.isEmpty()
          ? clusters.stream().map(String::valueOf).toList()
          : targets(new Template("${alert.object.cluster}"), alert, bindings);
    }
    try {
      return List.of(Expressions.text(template, bindings));
    } catch (RunbookException e) {
      throw MissingFields.explain(Text.of("subject.target"), template.text(), alert, e);
    }
  }

  private static SortedMap<String, Object> parameters(
      RunbookDefinition runbook,
      Trigger trigger,
      SortedMap<String, Object> alert,
      Bindings bindings) {
    SortedMap<String, Object> rendered = new TreeMap<>();
    trigger
        .with()
        .forEach((name, value) -> {
          try {
            if (Expressions.renderTree(new TreeMap<>(Map.of(name, value)), bindings)
                instanceof Map<?, ?> map) {
              map.forEach((key, given) -> rendered.put(key.toString(), given));
            }
          } catch (RunbookException e) {
            // Only a value that the alert lacks leaves an optional parameter at its default.
            if (required(runbook, name) || !Expressions.lacksValue(e, value.toString())) {
              throw MissingFields.explain(
                  Text.of("subject.parameter.quoted", name), value.toString(), alert, e);
            }
          }
        });
    return rendered;
  }

  private static boolean required(RunbookDefinition runbook, String name) {
    return runbook.parameters().stream()
        .filter(parameter -> parameter.name().equals(name))
        .allMatch(Parameter::required);
  }
}
