package dev.tasuki.cli.importer.ssm;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.DraftBody;
import dev.tasuki.runbook.draft.DraftStep;
import dev.tasuki.runbook.draft.DraftText;
import dev.tasuki.runbook.draft.NotUnderstoodException;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.problem.Severity;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An Automation document of Systems Manager, of schema 0.3. */
public final class SsmDocument {
  private static final int MOST_STEPS = 200;

  private final Object tree;

  private SsmDocument(Object tree) {
    this.tree = tree;
  }

  /**
   * Reads YAML or JSON, also as {@code aws ssm get-document} prints it.
   *
   * @throws NotUnderstoodException if it is no such document
   */
  public static SsmDocument of(String name, String text) {
    Object tree = parse(name, text);
    if (new SsmFields(tree).find("Content").orElse(0) instanceof String content) {
      tree = parse(name, content);
    }
    SsmFields top = new SsmFields(tree);
    if (!top.text("schemaVersion").equals("0.3")) {
      throw new NotUnderstoodException("draft.file.schema", top.text("schemaVersion"));
    }
    List<Object> steps = top.list("mainSteps");
    if (steps.size() > MOST_STEPS) {
      throw new NotUnderstoodException("draft.file.large");
    }
    List<String> names = steps.stream().map(step -> new SsmFields(step).text("name")).toList();
    if (names.contains("") || names.stream().distinct().count() < names.size()) {
      throw new NotUnderstoodException("draft.file.names");
    }
    return new SsmDocument(tree);
  }

  private static Object parse(String name, String text) {
    String yaml = text;
    if (text.stripLeading().startsWith("{")) {
      // JSON may have tabs and escapes that YAML has not.
      try {
        yaml = new ObjectMapper().readTree(text).toPrettyString();
      } catch (JsonProcessingException e) {
        int line = e.getLocation() == null ? 1 : e.getLocation().getLineNr();
        throw new NotUnderstoodException(
            "draft.file.syntax", String.valueOf(line), e.getOriginalMessage());
      }
    }
    Problems problems = new Problems();
    Optional<YamlNode> node = YamlReader.read(new SourceText(name, yaml), problems);
    for (Problem problem : problems.sorted()) {
      if (problem.severity() == Severity.ERROR) {
        throw new NotUnderstoodException(
            "draft.file.syntax", String.valueOf(problem.place().line()), problem.message());
      }
    }
    return node.map(SsmDocument::plain).orElse("");
  }

  /** Maps in their order, lists, and every scalar as its text: the models of AWS know the types. */
  private static Object plain(YamlNode node) {
    return switch (node) {
      case YamlNode.Scalar scalar -> withoutMarks(scalar.text());
      case YamlNode.Nothing _ -> "";
      case YamlNode.Listing list -> list.items().stream().map(SsmDocument::plain).toList();
      case YamlNode.Mapping mapping -> {
        Map<String, Object> map = new LinkedHashMap<>();
        mapping.entries().stream()
            .filter(entry -> !(entry.value() instanceof YamlNode.Nothing))
            .forEach(entry -> map.put(withoutMarks(entry.name()), plain(entry.value())));
        yield map;
      }
    };
  }

  /** Replaces the characters that delimit an expression, which YAML escapes could produce. */
  private static String withoutMarks(String text) {
    return text.replace(DraftText.OPEN, '\uFFFD').replace(DraftText.CLOSE, '\uFFFD');
  }

  /** Its steps. */
  public DraftBody read(Draft draft) {
    SsmFields top = new SsmFields(tree);
    SsmFlow flow =
        new SsmFlow(draft, new SsmValues(draft, top.fields("parameters")), top.list("mainSteps"));
    List<DraftStep> steps = flow.steps();
    List<String> decisions = new ArrayList<>();
    if (!top.text("assumeRole").isEmpty()) {
      decisions.add(draft.text("draft.todo.role"));
    }
    if (!top.list("outputs").isEmpty()) {
      decisions.add(draft.text("draft.todo.outputs", DraftText.line(top.text("outputs"), 200)));
    }
    Map<String, String> left = flow.leftOut();
    left.keySet().forEach(name -> decisions.add(draft.text("draft.todo.leftOut", name)));
    String description = top.text("description").replaceFirst("^[#\\s]+", "");
    String title = description.replaceFirst("(?s)(\\n|\\.(\\s|$)|。).*", "");
    return new DraftBody(title, description, steps, decisions, List.copyOf(left.values()));
  }
}
