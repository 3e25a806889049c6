package dev.tasuki.configuration.customise;

import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.CrossReferences.Kind;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.configuration.customise.RunbookSettings.Narrowed;
import dev.tasuki.configuration.customise.RunbookSettings.OwnStep;
import dev.tasuki.configuration.customise.RunbookSettings.Point;
import dev.tasuki.configuration.customise.RunbookSettings.Start;
import dev.tasuki.configuration.customise.RunbookSettings.Triggers;
import dev.tasuki.configuration.customise.RunbookSettings.Values;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** Reads {@code runbook-settings}. */
public final class RunbookSettingsReader {
  private static final SortedMap<String, Boolean> STARTS =
      new TreeMap<>(
          Map.of("diagnose", true, "propose", true, "execute", true, Triggers.OFF, false));

  private RunbookSettingsReader() {}

  /**
   * The settings of each runbook.
   *
   * @param environments in which some cluster or account is
   */
  public static List<RunbookSettings> settings(Binder in, Collection<String> environments) {
    return in.yaml().entries(RunbookSettings.KEY).stream()
        .flatMap(entry -> bind(in, entry, one -> runbook(entry.key(), one, environments)).stream())
        .toList();
  }

  private static <T> Optional<T> bind(Binder in, Entry entry, Function<Binder, T> record) {
    return in.bind(entry.value(), Text.of("subject.quoted", entry.name()), record);
  }

  private static RunbookSettings runbook(Scalar id, Binder in, Collection<String> environments) {
    return new RunbookSettings(
        id,
        values(in),
        narrowed(in, "environments", name -> checkEnvironment(name, in, environments)),
        narrowed(in, "targets", name -> ValueForms.declared(Kind.TARGET).read(name, in)),
        in.section("steps", RunbookSettingsReader::steps));
  }

  private static void checkEnvironment(Scalar name, Binder in, Collection<String> environments) {
    if (!environments.contains(name.text())) {
      in.refuse(
          name.place(),
          Text.of("environment.empty", name.text()),
          NearestName.hint(name.text(), environments, Text.of("known.names"))
              .orElse(Text.of("hint.remove-it")));
    }
  }

  private static List<Narrowed> narrowed(Binder in, String key, Consumer<Scalar> checkName) {
    List<Narrowed> all = new ArrayList<>();
    for (Entry entry : in.yaml().entries(key)) {
      checkName.accept(entry.key());
      bind(in, entry, RunbookSettingsReader::narrowedValues)
          .ifPresent(values -> all.add(new Narrowed(entry.key(), values)));
    }
    return all;
  }

  private static Values narrowedValues(Binder in) {
    if (in.yaml().unread().stream().anyMatch(entry -> entry.name().equals("steps"))) {
      in.yaml().skip("steps");
      in.refuse("steps", Text.of("own-steps.per-target"), Text.of("own-steps.per-target.hint"));
    }
    return values(in);
  }

  private static Values values(Binder in) {
    Optional<Scalar> owner = in.yaml().scalar("owner");
    owner.ifPresent(group -> ValueForms.declared(Kind.GROUP).read(group, in));
    return new Values(
        withValues(in, "limits"),
        withValues(in, "parameters"),
        owner,
        in.section("triggers", RunbookSettingsReader::triggers));
  }

  private static List<Entry> withValues(Binder in, String key) {
    return in.section(
        key,
        section ->
            section.yaml().unread().stream()
                .filter(entry -> section.yaml().require(entry.name()).isPresent())
                .toList());
  }

  private static Triggers triggers(Binder in) {
    Optional<Scalar> start = start(in.yaml(), "start");
    if (in.isBlank("start", "diagnose")) {
      start = in.yaml().key("start").map(key -> key.rewritten("diagnose", "diagnose"));
    }
    return new Triggers(
        start,
        in.section("sources", RunbookSettingsReader::starts),
        in.section("alerts", RunbookSettingsReader::starts),
        in.yaml().list("add"));
  }

  private static List<Start> starts(Binder in) {
    return in.yaml().unread().stream()
        .filter(entry -> in.yaml().require(entry.name()).isPresent())
        .flatMap(
            entry -> start(in.yaml(), entry.name()).map(to -> new Start(entry.key(), to)).stream())
        .toList();
  }

  private static Optional<Scalar> start(MappingReader yaml, String key) {
    return yaml.word(key, STARTS).flatMap(_ -> yaml.scalar(key));
  }

  private static List<OwnStep> steps(Binder in) {
    List<OwnStep> steps = new ArrayList<>();
    for (Point point : Point.values()) {
      in.yaml().list(point.word()).forEach(item -> step(point, item, in).ifPresent(steps::add));
    }
    return steps;
  }

  /**
   * Only blocks are allowed, so that everything a run can do is in runbook files, which are
   * reviewed as part of a bundle.
   */
  private static Optional<OwnStep> step(Point point, YamlNode item, Binder in) {
    if (item instanceof Scalar block) {
      Entry run = new Entry(block.rewritten("run", "run"), block);
      return Optional.of(new OwnStep(point, block, new Mapping(block.place(), List.of(run))));
    }
    if (item instanceof Mapping step
        && step.entry("run").map(Entry::value).orElse(item) instanceof Scalar block
        && step.entry("finally").isEmpty()) {
      return Optional.of(new OwnStep(point, block, step));
    }
    in.refuse(item.place(), Text.of("own-steps.nested"), Text.of("own-steps.nested.hint"));
    return Optional.empty();
  }
}
