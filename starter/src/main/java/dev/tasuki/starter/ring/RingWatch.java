package dev.tasuki.starter.ring;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.configuration.systems.NamedSystems;
import dev.tasuki.configuration.targets.Ring;
import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.OnTimeout;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.definition.Until;
import dev.tasuki.runbook.pinned.ActionFacts;
import dev.tasuki.runbook.pinned.PinnedActions;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The reads by which a ring sees that a target does worse: something fires there that did not fire
 * before its wave.
 */
final class RingWatch {
  /**
   * The maximum number of checks per soak period, however long it is, so that the history stays
   * small with a hundred targets.
   */
  private static final int MOST_LOOKS = 20;

  private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(5);
  private static final Duration SPARE = Duration.ofMinutes(10);

  /** With the namespace, since one name stands for many workloads. Only 100 alerts are shown. */
  private static final String ALERTS =
      "(result.alerts.filter(a, !(a.severity in ['info', 'none']))"
          + ".map(a, a.name + ('namespace' in a.labels ? ' (' + a.labels['namespace'] + ')' : ''))"
          + " + result.names.filter(n, !result.alerts.exists(a, a.name == n)))";

  /** Auto Scaling makes alarms of its own, which fire whenever it scales. */
  private static final String ALARMS =
      "(result.metricAlarms.map(a, a.alarmName) + result.compositeAlarms.map(a, a.alarmName))"
          + ".filter(n, !n.startsWith('TargetTracking-'))";

  private final Ring ring;
  private final NamedSystems systems;
  private final Locale language;
  private final PinnedActions actions = new PinnedActions(StandardCatalogue.get());

  private record Read(String action, Map<String, Object> with, String firing) {}

  RingWatch(Ring ring, NamedSystems systems, Locale language) {
    this.ring = ring;
    this.systems = systems;
    this.language = language;
  }

  boolean sees(Target target) {
    return ring.signal(target, systems).isPresent();
  }

  /** What fires before the wave, silenced or not. */
  Step before(String id, Target target) {
    Read read = read(target, true);
    return step(
        id,
        Text.of("ring.before", target.name()).in(language),
        target,
        read,
        "distinct(%s)".formatted(read.firing()),
        Optional.empty());
  }

  /** Fails as soon as something else fires than in the step {@code before}. */
  Step after(String id, String before, Target target, Duration soak) {
    Read read = read(target, false);
    String others =
        "distinct(%s).filter(n, !(n in steps.%s.firing) && !%s.exists(p, n.startsWith(p)))"
            .formatted(read.firing(), before, Json.write(ring.ignore()));
    Until calm =
        new Until(
            new Expression("size(result.firing) == 0"),
            seconds(Math.max(SHORTEST_PAUSE.toSeconds(), soak.toSeconds() / MOST_LOOKS)),
            seconds(soak.toSeconds()),
            seconds(soak.plus(soak.dividedBy(2)).plus(SPARE).toSeconds()),
            Optional.of(new Expression("size(result.firing) > 0")),
            OnTimeout.HOLD,
            Optional.of(
                new Template(
                    Text.of("ring.worse", target.name(), "${result.firing.join(', ')}")
                        .in(language))),
            Optional.empty(),
            Optional.empty());
    return step(
        id,
        Text.of("ring.after", target.name()).in(language),
        target,
        read,
        others,
        Optional.of(calm));
  }

  /** Of the actions in the steps that were made. */
  SortedMap<String, ActionFacts> facts() {
    return actions.facts();
  }

  private Read read(Target target, boolean silenced) {
    return switch (ring.signal(target, systems).orElseThrow()) {
      case ALERTMANAGER -> new Read("alertmanager.query", Map.of("silenced", silenced), ALERTS);
      case CLOUDWATCH -> {
        Map<String, Object> firing =
            Map.of("stateValue", "ALARM", "alarmTypes", List.of("MetricAlarm", "CompositeAlarm"));
        yield new Read(
            "aws.call",
            Map.of(
                "service",
                "cloudwatch",
                "operation",
                "DescribeAlarms",
                "limit",
                1000L,
                "params",
                new TreeMap<>(firing)),
            ALARMS);
      }
    };
  }

  private Step step(
      String id, String title, Target target, Read read, String kept, Optional<Until> until) {
    SortedMap<String, Object> with = new TreeMap<>(read.with());
    actions.add(read.action(), with);
    return RingSteps.read(
        id,
        title,
        target.name(),
        read.action(),
        with,
        Map.of("firing", new Expression(kept)),
        until);
  }

  private static Template seconds(long seconds) {
    return new Template(seconds + "s");
  }
}
