package dev.tasuki.runbook.parse;

import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.Schedule;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.definition.Trigger;
import dev.tasuki.runbook.definition.TriggerStart;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.Optional;
import java.util.SortedMap;

/** Reads one of the {@code triggers} of a runbook. */
final class TriggerParser {
  private final FileContext file;

  TriggerParser(FileContext file) {
    this.file = file;
  }

  Trigger trigger(MappingReader reader) {
    Optional<Scalar> source = reader.requireScalar("source");
    source.ifPresent(this::checkSource);
    Optional<String> when = reader.text("when");
    Optional<Template> target = reader.text("target").map(Template::new);
    SortedMap<String, Object> with = ValueParser.inputs(reader);
    Optional<Schedule> schedule = new ScheduleParser(file).schedule(reader, source);
    TriggerStart start = reader.word("start", Keywords.STARTS).orElse(TriggerStart.DIAGNOSE);
    boolean otherwise = reader.bool("otherwise").orElse(false);
    if (otherwise && schedule.isPresent()) {
      file.misplaced(reader, "otherwise", Text.of("trigger.otherwise.hint"));
    }
    reader.done();
    return new Trigger(
        source.map(Scalar::text).orElse(""),
        new Expression(when.orElse("true")),
        target,
        with,
        start,
        schedule,
        otherwise);
  }

  private void checkSource(Scalar source) {
    if (!Keywords.SOURCES.contains(source.text())) {
      Problem problem =
          Problem.error(
              RunbookError.VALUE_OUT_OF_BOUNDS,
              source.place(),
              Text.of("source.unknown", source.text()));
      file.problems.add(
          NearestName.hint(source.text(), Keywords.SOURCES, Text.of("known.sources"))
              .map(problem::withHint)
              .orElse(problem));
    }
  }
}
