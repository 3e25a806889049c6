package dev.tasuki.library;

import dev.tasuki.catalogue.Permission;
import dev.tasuki.check.CheckedRunbook;
import dev.tasuki.definition.Parameter;
import dev.tasuki.definition.ParameterType;
import dev.tasuki.definition.RunbookDefinition;
import dev.tasuki.definition.Template;
import dev.tasuki.expression.TemplateText;
import dev.tasuki.plan.PlannedStep;
import dev.tasuki.plan.PlannedStep.Kind;
import dev.tasuki.plan.PlannedSteps;
import dev.tasuki.type.DurationText;
import dev.tasuki.type.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The page of one shipped runbook in {@code docs/runbooks}. */
final class RunbookPage {
  private static final Pattern COUNTED =
      Pattern.compile("counted\\((.+?), [\"']([\\w ]+)[\"'](?:, [\"']([\\w ]+)[\"'])?\\)");
  static final String GENERATED =
      "<!-- Written by RunbookPagesTest with -Dtasuki.write-docs=true. -->\n";

  private RunbookPage() {}

  static String of(CheckedRunbook runbook) {
    RunbookDefinition it = runbook.definition();
    RunbookDefinition japanese = runbook.definition("ja");
    List<PlannedStep> steps = PlannedSteps.of(runbook.pin(), RunbookPage::shown);
    List<String> premise = it.premise().stream().map(use -> use.guard()).toList();
    return GENERATED
        + """
        # %1$s: %2$s

        %3$s

        **%4$s** %5$s

        Target: %6$s. [Source](../../runbook-defs/library/%7$s/%1$s/%1$s.yaml). `tasuki describe %1$s` lists every step.
        """
            .formatted(
                it.id(),
                it.title(),
                it.summary().orElseThrow(),
                japanese.title(),
                japanese.summary().orElseThrow(),
                it.target().word(),
                ShippedFiles.folders().get(it.id()))
        + table(
            "Parameters",
            "name | type | default | meaning",
            it.parameters().stream().map(RunbookPage::parameter))
        + table(
            "What starts it",
            "source | condition | starts at most",
            it.triggers().stream()
                .map(
                    one ->
                        List.of(
                            one.source(),
                            "`" + one.when().text().strip() + "`",
                            one.start().word())))
        + table(
            "What must hold",
            "guard | kind | condition",
            runbook.pin().guards().values().stream()
                .map(
                    guard ->
                        List.of(
                            "`" + guard.id() + "`",
                            premise.contains(guard.id()) ? "premise" : "guard",
                            shown(new Template(guard.title())))))
        + table(
            "When it refuses or is held",
            "what it says",
            steps.stream()
                .filter(step -> step.kind() == Kind.ASSERT)
                .map(step -> List.of(step.words().get(1))))
        + table("What it asks", "kind | text", steps.stream().flatMap(RunbookPage::question))
        + table("What it changes", "change | action | risk | undo", changed(steps).stream())
        + table("What it needs", "of | rights", rights(runbook))
        + "\n## Its way\n\n```mermaid\n"
        + RunbookDiagram.of(steps)
        + "```\n";
  }

  /** Nothing without rows. */
  static String table(String heading, String columns, Stream<List<String>> rows) {
    String body =
        rows.distinct()
            .map(
                row ->
                    row.stream()
                        .map(cell -> cell.replaceAll("\\s+", " ").replace("|", "\\|"))
                        .collect(Collectors.joining(" | ", "| ", " |\n")))
            .collect(Collectors.joining());
    return body.isEmpty()
        ? ""
        : "\n## %s\n\n| %s |\n|%s|\n%s"
            .formatted(heading, columns, columns.replaceAll("[^|]+", " --- "), body);
  }

  /** A value that only a run knows stands as its name in capitals. */
  private static String shown(Template template) {
    return TemplateText.parse(template.text()).parts().stream()
        .map(
            part ->
                switch (part) {
                  case TemplateText.Code code -> shown(code.text());
                  case TemplateText.Literal plain -> plain.text();
                })
        .collect(Collectors.joining());
  }

  private static String shown(String code) {
    Matcher counted = COUNTED.matcher(code);
    if (counted.matches()) {
      String several = counted.group(3) == null ? counted.group(2) + "s" : counted.group(3);
      return shown(counted.group(1)) + " " + several;
    }
    return code.matches("[\\w.]+")
        ? code.replaceFirst("(\\.inWords|InWords)?\\.en$", "")
            .replaceFirst("(?<!^params|^vars)\\.name$", "")
            .replaceFirst(".*\\.", "")
            .replaceAll("(?<=[a-z])(?=[A-Z])", "_")
            .toUpperCase(Locale.ROOT)
        : "…";
  }

  static boolean changes(PlannedStep step) {
    return step.undo().isPresent() || step.noUndo().isPresent();
  }

  static String name(PlannedStep step) {
    return step.title().isEmpty() ? called(step) : step.title();
  }

  private static String called(PlannedStep step) {
    return step.words().stream().findFirst().orElse(step.step())
        + step.calls().map(call -> " " + call).orElse("");
  }

  private static List<String> parameter(Parameter it) {
    String preset =
        it.defaultValue()
            .map(
                value ->
                    it.type() == ParameterType.DURATION
                        ? DurationText.write(Values.duration(value))
                        : value.toString())
            .filter(value -> !value.isEmpty())
            .map(value -> "`" + value + "`")
            .orElse(it.required() ? "required" : "none");
    return List.of("`" + it.name() + "`", it.type().word(), preset, it.description().orElse(""));
  }

  private static Stream<List<String>> question(PlannedStep step) {
    return step.kind() == Kind.ASK
        ? Stream.of(List.of("form for " + step.words().get(0), step.words().get(1)))
        : step.gate().map(gate -> List.of("approval", gate)).stream();
  }

  private static List<List<String>> changed(List<PlannedStep> steps) {
    List<List<String>> rows = new ArrayList<>();
    for (List<PlannedStep> tree : RunbookDiagram.trees(steps)) {
      PlannedStep step = tree.getFirst();
      List<PlannedStep> inside = RunbookDiagram.inside(tree);
      if (changes(step)) {
        String own =
            inside.stream()
                .filter(one -> changes(one) || one.kind() == Kind.ASK)
                .map(RunbookPage::name)
                .collect(Collectors.joining("; "));
        rows.add(
            List.of(
                name(step),
                "`" + called(step) + "`",
                step.risk().orElseThrow(),
                step.undo()
                    .map(undo -> undo.isEmpty() ? own : "`" + undo + "`")
                    .orElseGet(() -> "None. " + step.noUndo().orElseThrow())));
      }
      if (step.kind() != Kind.UNDO) {
        rows.addAll(changed(inside));
      }
    }
    return rows;
  }

  private static Stream<List<String>> rights(CheckedRunbook runbook) {
    Map<String, SortedSet<String>> rights = new TreeMap<>();
    runbook.calls().stream()
        .flatMap(call -> call.permissions().stream())
        .map(
            permission ->
                switch (permission) {
                  case Permission.Rbac rbac ->
                      Map.entry("Kubernetes `" + rbac.resource() + "`", rbac.verbs());
                  case Permission.Iam iam ->
                      Map.entry(
                          "AWS `" + iam.action().replaceFirst(":.*", "") + "`",
                          List.of(iam.action().replaceFirst(".*:", "")));
                  case Permission.SlackScope slack -> Map.entry("Slack", List.of(slack.scope()));
                  case Permission.Integration other ->
                      Map.entry("other systems", List.of(other.what()));
                })
        .forEach(
            right ->
                rights
                    .computeIfAbsent(right.getKey(), _ -> new TreeSet<>())
                    .addAll(right.getValue()));
    return rights.entrySet().stream()
        .map(one -> List.of(one.getKey(), String.join(", ", one.getValue())));
  }
}
