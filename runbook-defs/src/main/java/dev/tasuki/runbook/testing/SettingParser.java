package dev.tasuki.runbook.testing;

import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.type.MomentText;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Nothing;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads what {@code given} and a case have in common. */
final class SettingParser {
  private static final String PRODUCTION = "production";

  private final RunbookTestContext context;
  private final ReplyParser replies;
  private final RespondersParser people;

  SettingParser(RunbookTestContext context) {
    this.context = context;
    this.replies = new ReplyParser(context);
    this.people = new RespondersParser(context);
  }

  Setting read(MappingReader reader) {
    SortedMap<String, Mode> modes = new TreeMap<>();
    Arrays.stream(Mode.values()).forEach(mode -> modes.put(mode.word(), mode));
    SortedMap<String, YamlNode> parameters = new TreeMap<>();
    reader.entries("params").stream()
        .filter(entry -> !(entry.value() instanceof Nothing))
        .forEach(entry -> parameters.put(entry.name(), entry.value()));
    return new Setting(
        reader.word("mode", modes),
        reader.mapping("target").map(this::target),
        reader.scalar("now").flatMap(this::moment),
        reader.text("requester"),
        reader.text("reason"),
        reader.text("incident"),
        reader.bool("drill"),
        parameters,
        replies.answers(reader.entries("answers")),
        reader.find("responders").map(_ -> people.people(reader.list("responders"))),
        people.people(reader.list("more-responders")),
        reader.mapping("alert").map(RunbookTestAlert::read));
  }

  private Target target(MappingReader reader) {
    TargetKind expected = context.runbook.definition().target();
    Optional<Scalar> kind = reader.scalar("kind");
    kind.filter(scalar -> !scalar.text().equals(expected.word()))
        .ifPresent(scalar ->
            context.problems.add(
                Problem.error(
                    RunbookError.VALUE_OUT_OF_BOUNDS,
                    scalar.place(),
                    Text.of(
                        "test.wrong-target-kind", context.id(), expected.word(), scalar.text()))));
    Target preset = defaultTarget();
    Target target =
        new Target(
            reader.requireText("name").orElse(preset.name()),
            expected.word(),
            reader.text("account").orElse(preset.account()),
            reader.text("region").orElse(preset.region()),
            reader.text("environment").orElse(preset.environment()),
            reader.text("owner").orElse(preset.owner()),
            Optional.empty(),
            reader.text("id").or(preset::id),
            reader.text("eks").or(preset::eks));
    reader.done();
    return target;
  }

  /** The target of a case that names none. */
  Target defaultTarget() {
    TargetKind kind = context.runbook.definition().target();
    return kind == TargetKind.NONE
        ? Target.none()
        : new Target(
            "test-" + kind.word(),
            kind.word(),
            "test-account",
            "us-east-1",
            PRODUCTION,
            RunbookTest.ownerOf(context.runbook.definition()),
            Optional.empty(),
            Optional.of("123456789012"),
            kind == TargetKind.CLUSTER ? Optional.of("test-cluster") : Optional.empty());
  }

  private Optional<Instant> moment(Scalar scalar) {
    Optional<Instant> moment = MomentText.parse(scalar.text());
    if (moment.isEmpty()) {
      context.problems.add(
          Problem.error(
                  RunbookError.VALUE_WRONG_KIND,
                  scalar.place(),
                  Text.of("test.wrong-now", scalar.text()))
              .withHint(MomentText.correction(scalar.text())));
    }
    return moment;
  }
}
