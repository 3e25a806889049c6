package dev.tasuki.runbook.testing;

import dev.tasuki.runbook.parameter.ParameterReading;
import dev.tasuki.runbook.parameter.ParameterValues;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.values.yaml.TypedJson;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import dev.tasuki.values.yaml.YamlReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reads a test's file; every mistake is a problem, none stops it. */
public final class RunbookTestParser {
  /** The first key of a test's file. */
  public static final String KEY = "test";

  private final RunbookTestContext context;
  private final TestedRunbooks runbooks;
  private final SettingParser settings;
  private final Map<String, Place> names = new LinkedHashMap<>();
  private final SortedSet<String> told = new TreeSet<>();

  private RunbookTestParser(RunbookTestContext context, TestedRunbooks runbooks) {
    this.runbooks = runbooks;
    this.context = context;
    this.settings = new SettingParser(context);
  }

  /**
   * The test as far as it can be read, of use only if there was no error; empty with problems if
   * its runbook cannot be found.
   */
  public static Optional<RunbookTest> parse(
      SourceText source, TestedRunbooks runbooks, Problems problems) {
    return YamlReader.read(source, problems)
        .map(new CaseFiles(source.beside(), problems)::in)
        .flatMap(root -> MappingReader.of(root, Text.of("subject.test"), problems))
        .flatMap(top -> parse(top, runbooks, problems));
  }

  private static Optional<RunbookTest> parse(
      MappingReader top, TestedRunbooks runbooks, Problems problems) {
    Optional<Scalar> id = top.requireScalar(KEY);
    if (id.isEmpty()) {
      return Optional.empty();
    }
    Optional<PinnedRunbook> runbook = runbooks.find(id.get().text());
    if (runbook.isEmpty()) {
      Problem problem =
          Problem.error(
              RunbookError.RUNBOOK_UNKNOWN,
              id.get().place(),
              Text.of("test.runbook-unknown", id.get().text()));
      problems.add(
          runbooks
              .whyLeftOut(id.get().text())
              .or(() ->
                  NearestName.hint(id.get().text(), runbooks.ids(), Text.of("known.runbooks")))
              .map(problem::withHint)
              .orElse(problem));
      return Optional.empty();
    }
    return Optional.of(
        new RunbookTestParser(new RunbookTestContext(runbook.get(), problems), runbooks)
            .test(id.get(), top));
  }

  private RunbookTest test(Scalar id, MappingReader top) {
    Setting given =
        top.mapping("given")
            .map(reader -> {
              Setting setting = settings.read(reader);
              reader.done();
              return setting;
            })
            .orElse(Setting.NONE);
    top.require("cases");
    List<RunbookTestCase> cases = new ArrayList<>();
    for (YamlNode node : top.list("cases")) {
      MappingReader.of(node, Text.of("subject.case"), context.problems)
          .flatMap(reader -> testCase(reader, given))
          .ifPresent(cases::add);
    }
    top.done();
    return new RunbookTest(id.text(), id.place(), cases);
  }

  private Optional<RunbookTestCase> testCase(MappingReader reader, Setting given) {
    Optional<Scalar> name = reader.requireScalar("name");
    name.ifPresent(this::takeName);
    Setting setting = settings.read(reader).over(given);
    Place place = name.map(Scalar::place).orElse(reader.place());
    SortedMap<String, Object> parameters =
        setting.alert().isPresent() ? new TreeMap<>() : parameters(setting, place);
    reader.require("expect");
    Optional<Expectations> expect =
        reader.mapping("expect").map(expected -> new ExpectationsParser(context, expected).read());
    reader.done();
    if (name.isEmpty() || expect.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new RunbookTestCase(
            name.get().text(),
            place,
            setting.mode().orElse(Mode.EXECUTE),
            setting.target().orElseGet(settings::defaultTarget),
            setting.now().orElse(RunbookTestCase.BEGINS),
            setting.requester().orElse("requester"),
            setting.reason().orElse("a test"),
            parameters,
            setting.answers(),
            Stream.concat(
                    setting.people().orElse(List.of()).stream(), setting.morePeople().stream())
                .toList(),
            expect.get(),
            Occasion.of(setting.incident().orElse(""), setting.drill().orElse(false)),
            setting.alert()));
  }

  private void takeName(Scalar name) {
    Place first = names.putIfAbsent(name.text(), name.place());
    if (first != null) {
      context.problems.add(
          Problem.error(
                  RunbookError.NAME_REPEATED, name.place(), Text.of("test.case-twice", name.text()))
              .withHint(Text.of("test.case-twice.hint", first.line())));
    }
  }

  private ValueType type(String parameter) {
    return context.runbook.definition().parameters().stream()
        .filter(one -> one.names().contains(parameter))
        .map(ParameterReading::typeOf)
        .findFirst()
        .orElse(new ValueType.Dyn());
  }

  private SortedMap<String, Object> parameters(Setting setting, Place ofCase) {
    SortedMap<String, Object> given = new TreeMap<>();
    setting.parameters().forEach((name, node) -> given.put(name, TypedJson.of(node, type(name))));
    Target target = setting.target().orElseGet(settings::defaultTarget);
    PinnedRunbook runbook = runbooks.find(context.id(), target).orElseThrow();
    ParameterValues.Checked checked = ParameterValues.check(runbook.definition(), given);
    for (ParameterValues.Complaint complaint : checked.complaints()) {
      Optional<YamlNode> node =
          Optional.ofNullable(setting.parameters().get(complaint.parameter()));
      Place place = node.map(YamlNode::place).orElse(ofCase);
      Problem problem = Problem.error(RunbookError.PARAMETER_INVALID, place, complaint.message());
      // What `given` has wrong is wrong in every case, and told once.
      if (told.add(place + complaint.message().english())) {
        context.problems.add(complaint.hint().map(problem::withHint).orElse(problem));
      }
    }
    return checked.values();
  }
}
