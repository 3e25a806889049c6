package dev.tasuki.configuration.customise;

import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.List;
import java.util.Optional;

/**
 * What a team changes of one runbook. Values stay YAML nodes, so that the runbook's own parser
 * reads them and reports their places.
 *
 * @param steps the same on all targets, so that a runbook needs the same permissions everywhere
 */
public record RunbookSettings(
    Scalar runbook,
    Values everywhere,
    List<Narrowed> environments,
    List<Narrowed> targets,
    List<OwnStep> steps) {
  public static final String KEY = "runbook-settings";

  public RunbookSettings {
    environments = List.copyOf(environments);
    targets = List.copyOf(targets);
    steps = List.copyOf(steps);
  }

  /** What can differ from one target to another. */
  public record Values(
      List<Entry> limits, List<Entry> parameters, Optional<Scalar> owner, Triggers triggers) {
    public Values {
      limits = List.copyOf(limits);
      parameters = List.copyOf(parameters);
    }
  }

  /** The values for the environment or target of this name. */
  public record Narrowed(Scalar name, Values values) {}

  /** What triggers may start, or {@value #OFF}: all of them, those of a source, for one alert. */
  public record Triggers(
      Optional<Scalar> start, List<Start> sources, List<Start> alerts, List<YamlNode> added) {
    public static final String OFF = "off";

    public Triggers {
      sources = List.copyOf(sources);
      alerts = List.copyOf(alerts);
      added = List.copyOf(added);
    }
  }

  /** What the source or alert of this name may start. */
  public record Start(Scalar name, Scalar start) {}

  /** A step that runs a block. */
  public record OwnStep(Point point, Scalar block, Mapping step) {}

  /** Where a team's own steps can stand. */
  public enum Point {
    BEFORE_CHANGE("before-change"),
    AFTER_VERIFY("after-verify"),
    ON_FAILURE("on-failure"),
    FINALLY("finally");

    private final String word;

    Point(String word) {
      this.word = word;
    }

    public String word() {
      return word;
    }
  }
}
