package dev.tasuki.incidents.drill;

import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import dev.tasuki.values.yaml.YamlReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reads one scenario: everything that is wrong with it at once, each with its place. */
public final class DrillFile {
  private static final Duration LONGEST = Duration.ofHours(4);
  private static final int MOST_INJECTS = 50;
  private static final int MOST_LINES = 50;
  private static final int TITLE = 150;
  private static final int TEXT = 1_000;
  private static final List<String> KINDS =
      List.of("fault", "logs", "alert", "sign", "absent", "press");
  private static final SortedMap<String, IncidentSeverity> SEVERITIES =
      Arrays.stream(IncidentSeverity.values())
          .collect(
              Collectors.toMap(
                  it -> it.word().toLowerCase(Locale.ROOT),
                  it -> it,
                  (one, _) -> one,
                  TreeMap::new));

  private final Problems problems;
  private final String target;

  private DrillFile(Problems problems, String target) {
    this.problems = problems;
    this.target = target;
  }

  /** Empty where there are errors among the problems. */
  public static Optional<DrillScenario> read(SourceText source, Problems problems) {
    return YamlReader.read(source, problems)
        .flatMap(root -> MappingReader.of(root, Text.of("subject.scenario"), problems))
        .map(in -> new DrillFile(problems, in.requireText("target").orElse("")).scenario(in))
        .filter(_ -> !problems.hasErrors());
  }

  private DrillScenario scenario(MappingReader in) {
    Duration duration = in.duration("duration").orElse(Duration.ofHours(1));
    if (duration.compareTo(Duration.ofMinutes(1)) < 0 || duration.compareTo(LONGEST) > 0) {
      wrong(
          in.keyPlace("duration"),
          Text.of("setting.out-of-bounds", "duration"),
          Text.of("scenario.duration.hint"));
    }
    DrillScenario scenario =
        new DrillScenario(
            matching(
                in, "drill", "[a-z][-a-z0-9]{0,59}", Text.of("name.kebab-case.hint", "node-lost")),
            in.find("objective").map(_ -> text(in, "objective", TEXT)).orElse(""),
            target,
            matching(in, "abort-word", "[\\p{L}\\p{N}ー-]{4,40}", Text.of("scenario.word.hint")),
            duration,
            injects(in, duration),
            in.mapping("expect")
                .map(expect -> whole(expect, it -> expected(it, duration)))
                .orElse(new DrillScenario.Expected(Optional.empty(), List.of(), duration, false)));
    in.done();
    return scenario;
  }

  private static DrillScenario.Expected expected(MappingReader in, Duration duration) {
    return new DrillScenario.Expected(
        in.word("severity", SEVERITIES),
        in.texts("runbooks").stream().map(Scalar::text).toList(),
        in.duration("mitigate-within").orElse(duration),
        in.bool("hand-over").orElse(false));
  }

  private List<Inject> injects(MappingReader in, Duration duration) {
    in.require("injects");
    List<YamlNode> written = in.list("injects");
    if (written.size() > MOST_INJECTS) {
      wrong(
          in.keyPlace("injects"),
          Text.of("setting.out-of-bounds", "injects"),
          Text.of("scenario.injects.hint"));
    }
    record Placed(Inject inject, Place place) {}
    List<Placed> placed = new ArrayList<>();
    for (YamlNode node : written) {
      MappingReader.of(node, Text.of("subject.inject"), problems)
          .flatMap(one -> whole(one, it -> inject(it, duration)))
          .ifPresent(inject -> placed.add(new Placed(inject, node.place())));
    }
    placed.sort(Comparator.comparing(one -> one.inject().at()));
    List<Placed> early =
        placed.stream().takeWhile(one -> !(one.inject() instanceof Inject.Alert)).toList();
    if (early.size() == written.size()) {
      wrong(
          in.keyPlace("injects"), Text.of("scenario.no-alert"), Text.of("scenario.no-alert.hint"));
    } else if (placed.size() == written.size()) {
      early.stream()
          .filter(one -> !(one.inject() instanceof Inject.Fault))
          .forEach(one ->
              wrong(one.place(), Text.of("inject.too-early"), Text.of("inject.too-early.hint")));
    }
    return placed.stream().map(Placed::inject).toList();
  }

  private Optional<Inject> inject(MappingReader in, Duration duration) {
    in.require("at");
    Duration at = in.duration("at").orElse(Duration.ZERO);
    if (at.compareTo(duration) >= 0) {
      wrong(in.keyPlace("at"), Text.of("inject.too-late"), Text.of("inject.too-late.hint"));
    }
    List<String> kinds = KINDS.stream().filter(kind -> in.find(kind).isPresent()).toList();
    if (kinds.size() != 1) {
      wrong(
          in.place(),
          Text.of("inject.one-kind", String.join(", ", KINDS)),
          Text.of("inject.one-kind.hint"));
      return Optional.empty();
    }
    return switch (kinds.getFirst()) {
      case "fault" ->
          in.mapping("fault")
              .map(fault ->
                  whole(
                      fault,
                      it ->
                          new Inject.Fault(
                              at,
                              start(it),
                              it.mapping("restore").map(restore -> whole(restore, this::start)))));
      case "logs" -> in.mapping("logs").map(logs -> whole(logs, it -> logs(at, it)));
      case "alert" -> in.mapping("alert").map(alert -> whole(alert, it -> alert(at, it)));
      case "sign" -> Optional.of(new Inject.Sign(at, text(in, "sign", TEXT)));
      case "absent" -> Optional.of(new Inject.Absence(at, text(in, "absent", TITLE)));
      default -> Optional.of(new Inject.Press(at, text(in, "press", TEXT)));
    };
  }

  /**
   * Planted logs are an ordinary fault, so they are hidden, limited to marked targets and reverted
   * in the same way.
   */
  private Inject logs(Duration at, MappingReader in) {
    in.require("lines");
    List<String> lines = in.texts("lines").stream().map(Scalar::text).toList();
    if (in.find("lines").isPresent()
        && (lines.isEmpty()
            || lines.size() > MOST_LINES
            || lines.stream().anyMatch(line -> line.isBlank() || line.length() > TEXT))) {
      wrong(
          in.keyPlace("lines"),
          Text.of("setting.out-of-bounds", "lines"),
          Text.of("scenario.lines.hint"));
    }
    SortedMap<String, Object> parameters = new TreeMap<>();
    parameters.put(
        "group", matching(in, "group", "[-.\\w/#]{1,512}", Text.of("scenario.log-group.hint")));
    parameters.put(
        "stream", matching(in, "stream", "[^:*]{1,512}", Text.of("scenario.log-stream.hint")));
    parameters.put("lines", lines);
    return new Inject.Fault(
        at,
        new Inject.Start(Inject.PLANTS_LOGS, in.text("target").orElse(target), parameters),
        Optional.empty());
  }

  private Inject alert(Duration at, MappingReader in) {
    return new Inject.Alert(
        at,
        text(in, "title", TITLE),
        in.word("severity", SEVERITIES).orElse(IncidentSeverity.SEV3),
        in.find("service").map(_ -> text(in, "service", 60)).orElse(""),
        in.bool("security").orElse(false));
  }

  private Inject.Start start(MappingReader in) {
    SortedMap<String, Object> parameters = new TreeMap<>();
    for (YamlNode.Entry entry : in.entries("with")) {
      // As on a command line, so that the parameter's type says what 1.30 is.
      parameters.put(
          entry.name(),
          entry.value() instanceof Scalar typed ? typed.text() : YamlNode.toJson(entry.value()));
    }
    return new Inject.Start(
        in.requireText("runbook").orElse(""), in.text("target").orElse(target), parameters);
  }

  private String text(MappingReader in, String key, int longest) {
    Optional<String> text = in.requireText(key).map(String::strip);
    if (text.filter(it -> it.isEmpty() || it.length() > longest).isPresent()) {
      wrong(
          in.keyPlace(key),
          Text.of("setting.out-of-bounds", key),
          Text.of("scenario.length.hint", longest));
    }
    return text.orElse("");
  }

  private String matching(MappingReader in, String key, String pattern, Text hint) {
    Optional<String> text = in.requireText(key);
    if (text.filter(it -> !it.matches(pattern)).isPresent()) {
      wrong(in.keyPlace(key), Text.of("setting.out-of-bounds", key), hint);
    }
    return text.orElse("");
  }

  private static <T> T whole(MappingReader in, Function<MappingReader, T> reader) {
    T read = reader.apply(in);
    in.done();
    return read;
  }

  private void wrong(Place place, Text message, Text hint) {
    problems.error(RunbookError.VALUE_OUT_OF_BOUNDS, place, message, hint);
  }
}
