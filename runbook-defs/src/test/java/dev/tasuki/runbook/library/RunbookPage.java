package dev.tasuki.runbook.library;

import dev.tasuki.catalogue.Permission;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.ParameterType;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.parse.Limit;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.plan.KnownText;
import dev.tasuki.runbook.plan.PlannedStep;
import dev.tasuki.runbook.plan.PlannedStep.Kind;
import dev.tasuki.runbook.plan.PlannedSteps;
import dev.tasuki.values.type.DurationText;
import dev.tasuki.values.type.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The page of one shipped runbook in {@code docs/runbooks}. */
final class RunbookPage {

  static final String GENERATED =
      "<!-- Written by RunbookPagesTest with -Dtasuki.write-docs=true. -->\n";

  private final PageLanguage language;

  RunbookPage(PageLanguage language) {
    this.language = language;
  }

  String of(CheckedRunbook runbook) {
    PinnedRunbook pinned = runbook.pin(language.code());
    RunbookDefinition it = pinned.definition();
    KnownText known = KnownText.beforeAnyStart(Locale.of(language.code()));
    List<PlannedStep> steps = PlannedSteps.of(pinned, known);
    List<String> premise = it.premise().stream().map(use -> use.guard()).toList();
    String page =
        GENERATED
            + introduction(it)
            + table(
                language.say("Parameters", "パラメーター"),
                language.say("name | type | default | meaning", "名前 | 型 | 既定値 | 説明"),
                it.parameters().stream().map(this::parameter))
            + table(
                language.say("Limits", "しきい値"),
                language.say("name | default | can be set to | meaning", "名前 | 既定値 | 設定できる範囲 | 説明"),
                runbook.limits().stream().map(this::limit))
            + table(
                language.say("What starts it", "トリガー"),
                language.say(
                    "source | for which alerts | starts at most", "ソース | 対象のアラート | 自動で開始する範囲"),
                it.triggers().stream().map(new TriggerWords(language)::row))
            + table(
                language.say("What must hold", "前提条件とガード"),
                language.say("guard | kind | condition", "ガード | 種類 | 条件"),
                pinned.guards().values().stream()
                    .map(guard ->
                        List.of(
                            "`" + guard.id() + "`",
                            premise.contains(guard.id())
                                ? language.say("premise", "前提条件")
                                : language.say("guard", "ガード"),
                            known.of(new Template(guard.title())))))
            + table(
                language.say("When it refuses or is held", "実行を拒否または保留する場合"),
                language.say("what it says", "メッセージ"),
                steps.stream()
                    .filter(step -> step.kind() == Kind.ASSERT)
                    .map(step -> List.of(step.words().get(1))))
            + table(
                language.say("What it asks", "承認依頼とフォーム"),
                language.say("kind | text", "種類 | 内容"),
                steps.stream().flatMap(this::question))
            + table(
                language.say("What it changes", "変更内容"),
                language.say("change | action | risk | undo", "変更 | アクション | リスク | 切り戻し"),
                changed(steps).stream())
            + table(
                language.say("What it needs", "必要な権限"),
                language.say("of | rights", "対象 | 権限"),
                rights(runbook))
            + "\n## %s\n\n".formatted(language.say("Flow", "フロー"))
            + RunbookDiagram.of(steps, language);
    // YAML folds lines with a space, which Japanese does not have after punctuation.
    return page.replaceAll("(?<=[。、？]) (?!\\|)", "");
  }

  private String introduction(RunbookDefinition it) {
    return language
        .say(
            """
            # %1$s: %2$s

            [All runbooks](README.md) · [日本語](%1$s.ja.md)

            %3$s

            Target: %4$s. [Source](../../runbook-defs/library/%5$s/%1$s/%1$s.yaml). `tasuki describe %1$s --details` lists every step.
            """,
            """
            # %1$s: %2$s

            [ランブック一覧](README.ja.md) · [English](%1$s.md)

            %3$s

            対象: %4$s。[ソース](../../runbook-defs/library/%5$s/%1$s/%1$s.yaml)。全ステップは `tasuki describe %1$s --details` で確認できます。
            """)
        .formatted(
            it.id(),
            it.title(),
            it.summary().orElseThrow(),
            it.target().word(),
            ShippedFiles.folders().get(it.id()));
  }

  /** Nothing without rows. */
  static String table(String heading, String columns, Stream<List<String>> rows) {
    String body =
        rows.distinct()
            .map(row ->
                row.stream()
                    .map(cell -> cell.replaceAll("\\s+", " ").replace("|", "\\|"))
                    .collect(Collectors.joining(" | ", "| ", " |\n")))
            .collect(Collectors.joining());
    return body.isEmpty()
        ? ""
        : "\n## %s\n\n| %s |\n|%s|\n%s"
            .formatted(heading, columns, columns.replaceAll("[^|]+", " --- "), body);
  }

  static boolean changes(PlannedStep step) {
    return step.undo().isPresent() || step.noUndoText().isPresent();
  }

  static String name(PlannedStep step) {
    return step.title().isEmpty() ? called(step) : step.title();
  }

  private static String called(PlannedStep step) {
    return step.words().stream().findFirst().orElse(step.step())
        + step.calls().map(call -> " " + call).orElse("");
  }

  private List<String> parameter(Parameter it) {
    String preset =
        it.defaultValue()
            .map(value ->
                it.type() == ParameterType.DURATION
                    ? DurationText.write(Values.duration(value))
                    : value.toString())
            .filter(value -> !value.isEmpty())
            .map(value -> "`" + value + "`")
            .orElse(it.required() ? language.say("required", "必須") : language.say("none", "なし"));
    return List.of("`" + it.name() + "`", it.type().word(), preset, it.description().orElse(""));
  }

  private List<String> limit(Limit it) {
    return List.of(
        "`" + it.name() + "`",
        "`" + it.shown() + "`",
        language
            .say("%s to %s", "%s〜%s")
            .formatted(
                it.shown(it.declared().min().orElseThrow()),
                it.shown(it.declared().max().orElseThrow())),
        it.description(language.code()));
  }

  private Stream<List<String>> question(PlannedStep step) {
    return step.kind() == Kind.ASK
        ? Stream.of(
            List.of(
                language.say("form for %s", "フォーム（回答者: %s）").formatted(step.words().get(0)),
                step.words().get(1)))
        : step.gate().map(gate -> List.of(language.say("approval", "承認"), gate)).stream();
  }

  private List<List<String>> changed(List<PlannedStep> steps) {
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
                    .orElseGet(() -> language.say("None. ", "なし。") + whyNoUndo(step))));
      }
      if (step.kind() != Kind.UNDO) {
        rows.addAll(changed(inside));
      }
    }
    return rows;
  }

  private String whyNoUndo(PlannedStep step) {
    return step.noUndoText().orElseThrow().in(Locale.of(language.code()));
  }

  private Stream<List<String>> rights(CheckedRunbook runbook) {
    Map<String, SortedSet<String>> rights = new TreeMap<>();
    runbook.calls().stream()
        .flatMap(call -> call.permissions().stream())
        .map(permission ->
            switch (permission) {
              case Permission.Rbac rbac ->
                  Map.entry("Kubernetes `" + rbac.resource() + "`", rbac.verbs());
              case Permission.Iam iam ->
                  Map.entry(
                      "AWS `" + iam.action().replaceFirst(":.*", "") + "`",
                      List.of(iam.action().replaceFirst(".*:", "")));
              case Permission.SlackScope slack -> Map.entry("Slack", List.of(slack.scope()));
              case Permission.Integration other ->
                  Map.entry(language.say("other systems", "外部システム"), List.of(other.what()));
            })
        .forEach(right ->
            rights.computeIfAbsent(right.getKey(), _ -> new TreeSet<>()).addAll(right.getValue()));
    return rights.entrySet().stream()
        .map(one -> List.of(one.getKey(), String.join(", ", one.getValue())));
  }
}
