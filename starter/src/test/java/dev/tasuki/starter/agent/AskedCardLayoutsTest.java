package dev.tasuki.starter.agent;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.configuration.policy.People;
import dev.tasuki.configuration.policy.Policy;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.finding.RunFinding;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.FindingCard;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunText;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.asked.ApprovalCard;
import dev.tasuki.runs.view.asked.AskedCard;
import dev.tasuki.runs.view.asked.CardRow;
import dev.tasuki.runs.view.asked.HostingWarning;
import dev.tasuki.runs.view.asked.ShownScript;
import dev.tasuki.runs.view.parts.CleanupStep;
import dev.tasuki.runs.view.parts.CoveredStep;
import dev.tasuki.runs.view.parts.ExcludedApprover;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.OpenForm;
import dev.tasuki.runs.view.parts.RunLock;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.SlackMessage;
import dev.tasuki.slack.run.ApprovalRequestMessage;
import dev.tasuki.slack.run.Mentions;
import dev.tasuki.slack.run.MessageContext;
import dev.tasuki.slack.run.RunMessage;
import dev.tasuki.slack.run.Wait;
import dev.tasuki.slack.run.WaitMessage;
import dev.tasuki.starter.console.PageWords;
import dev.tasuki.starter.console.Reading;
import dev.tasuki.starter.console.Visit;
import dev.tasuki.starter.console.form.FormValues;
import dev.tasuki.starter.console.run.RunScreen;
import dev.tasuki.testing.SampleRequest;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.views.RunExcerpt;
import dev.tasuki.workflows.interpreter.views.RunMarkdown;
import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every front end shows every row of a card. {@code ChatWebhooksTest} has the chat webhooks. */
final class AskedCardLayoutsTest {
  static final Instant ASKED = Instant.parse("2026-11-22T03:00:00Z");
  private static final Person TARO = new Person("taro", List.of());
  static final MessageContext SLACK =
      new MessageContext(
          new Mentions(
              new People(new TreeMap<>(), new TreeMap<>()),
              new Policy(List.of(), List.of(), Optional.empty()),
              InstantSource.fixed(ASKED)),
          _ -> "https://tasuki.shop.test/run",
          _ -> {
            throw new AssertionError("Nobody is paged.");
          });

  private static final OpenApproval REQUEST =
      new SampleRequest("gate-id", 2, "sha256:" + "ab".repeat(32), "Replace it?", "@sre", ASKED)
          .with(
              OpenApproval.class,
              Map.of(
                  "steps",
                  List.of(
                      change(
                          "first-id",
                          "kubernetes.drain-node",
                          "disruptive",
                          "evicts 7 pods",
                          Text.literal("uncordon")),
                      change(
                          "second-id",
                          "kubernetes.delete",
                          "irreversible",
                          "deletes the node",
                          Text.of("undo.none-because", "It is gone."))),
                  "approvals",
                  List.of(List.of("@sre"), List.of("@dba", "@leads")),
                  "missing",
                  List.of(List.of("@dba", "@leads")),
                  "approved",
                  List.of("aiko"),
                  "differences",
                  List.of("the instance is another one"),
                  "excluded",
                  List.of(new ExcludedApprover("ken", ExcludedApprover.Why.FORM, "form-id")),
                  "escalated",
                  true,
                  "confirm",
                  "prod-a"));
  private static final OpenForm FORM =
      new OpenForm(
          "form-id",
          1,
          Text.unkeyed("Which nodes?"),
          List.of("@network"),
          List.of(),
          List.of(),
          ASKED,
          Optional.of(ASKED.plusSeconds(60)));
  private static final HeldStep HELD =
      new HeldStep(
          "held-id",
          1,
          Text.unkeyed("the answer was lost"),
          "TSK408",
          true,
          List.of(WayOn.RETRY),
          ASKED,
          "kubernetes.cordon",
          new TreeMap<>(),
          List.of(),
          List.of(),
          false);

  private static CoveredStep change(
      String path, String action, String risk, String effect, Text undo) {
    return new CoveredStep(
        path,
        action,
        Risk.ofWord(risk),
        new TreeMap<>(),
        new TreeMap<>(),
        List.of(Text.unkeyed(effect)),
        undo,
        Fidelity.FULL);
  }

  static RunView waitingFor(String field, Object what) {
    return Json.convert(
        Map.ofEntries(
            entry("id", "node-replace:prod-a:7f3ak29q5d"),
            entry("firstRunId", "first"),
            entry("runbook", "node-replace"),
            entry("title", "Replace a node"),
            entry("target", new Target("prod-a", "cluster", "prod", "", "production", "")),
            entry("requester", TARO),
            entry("mode", Mode.EXECUTE),
            entry("reason", ""),
            entry("started", ASKED),
            entry("state", RunState.WAITING),
            entry("wrong", ""),
            entry("now", "waits"),
            entry(field, List.of(what))),
        RunView.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"en", "ja"})
  void everyFrontEndShowsEveryRow(Locale language) {
    for (RunView run :
        List.of(
            waitingFor("questions", REQUEST),
            waitingFor("forms", FORM),
            waitingFor("held", HELD))) {
      List<String> wanted = rowsOf(run, language);
      forUsers(run, language).forEach((name, shown) -> assertThat(shown).as(name).contains(wanted));
      assertThat(bare(Json.write(ObservedAnswers.Run.of(run, false))))
          .contains(rowsOf(run, Locale.ENGLISH));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "en, This can interrupt Tasuki itself, Tasuki runs on the node n1, finds out what happened",
    "ja, Tasuki 自身が停止するおそれがあります, Tasuki はノード n1 で動いています, 何が起きたかを確認"
  })
  void everyFrontEndWarnsOnceOfAChangeThatCanInterruptTasuki(
      Locale language, String label, String reason, String meaning) {
    List<Text> effects =
        List.of(
            Text.of("drain.evicts", 7),
            HostingWarning.asEffect(Text.of("hosting.node", "n1", "ops/worker")));
    CoveredStep drain =
        new CoveredStep(
            "drain",
            "kubernetes.drain-node",
            Risk.DISRUPTIVE,
            new TreeMap<>(),
            new TreeMap<>(),
            effects,
            Text.literal("uncordon"),
            Fidelity.FULL);
    RunView run = waitingFor("questions", REQUEST.covering(List.of(drain), List.of(), List.of()));

    forUsers(run, language)
        .forEach((name, shown) ->
            assertThat(shown).as(name).contains(label, meaning).containsOnlyOnce(reason));
    forUsers(waitingFor("questions", REQUEST), language)
        .forEach((name, shown) -> assertThat(shown).as(name).doesNotContain(label));
  }

  @ParameterizedTest
  @CsvSource({"en, Basis, It began with the failures.", "ja, 裏付け, 障害と同時に始まりました。"})
  void everyFrontEndSaysOnceWhyTheCauseIsBelieved(Locale language, String label, String basis) {
    RunView run = diagnosed(REQUEST);
    Map<String, String> shown = new TreeMap<>(forUsers(run, language));
    shown.put("console", findingInConsole(run, language));
    shown.put(
        "Slack",
        bare(Json.write(new ApprovalRequestMessage(language, SLACK).of(run, REQUEST).blocks())));
    Object quoting =
        new SampleRequest("gate-id", 1, "sha256:0", "Go? " + basis, "@sre", ASKED)
            .with(OpenApproval.class, Map.of());

    shown.forEach(
        (name, text) -> assertThat(text).as(name).contains(label).containsOnlyOnce(bare(basis)));
    assertThat(Json.write(ObservedAnswers.Run.of(run, false)))
        .containsOnlyOnce("It began with the failures.");
    assertThat(forUsers(diagnosed(quoting), language).get("terminal"))
        .contains(bare(basis))
        .doesNotContain(label);
  }

  private static RunView diagnosed(Object request) {
    Map<String, Object> cause = new TreeMap<>(Map.of("kind", "crash", "object", "Deployment/api"));
    List.of("namespace", "pod", "container", "before", "after").forEach(it -> cause.put(it, ""));
    cause.put("summary", Map.of("en", "It crashes.", "ja", "クラッシュしています。"));
    cause.put("basis", Map.of("en", "It began with the failures.", "ja", "障害と同時に始まりました。"));
    cause.put("fix", Map.of("en", "", "ja", ""));
    return waitingFor("questions", request)
        .withFinding(
            Optional.of(
                Json.convert(Map.of("at", ASKED, "causes", List.of(cause)), RunFinding.class)));
  }

  private static String findingInConsole(RunView run, Locale language) {
    FindingCard card = FindingCard.of(run, language).orElseThrow();
    RunScreen screen =
        new RunScreen(
            run,
            "",
            Optional.empty(),
            List.of(new RunScreen.Asked<>(REQUEST, List.of())),
            List.of(),
            List.of(),
            Optional.empty(),
            List.of(),
            List.of(),
            List.of(),
            false,
            false,
            false,
            false,
            Optional.of(card),
            List.of(),
            new Reading<>(Optional.empty(), Optional.empty()),
            List.of(),
            new Reading<>(Optional.empty(), Optional.empty()));
    StringOutput page = new StringOutput();
    TemplateEngine.createPrecompiled(ContentType.Html)
        .render(
            "run/card.jte", Map.of("visit", visit(language), "page", screen, "card", card), page);
    return bare(page.toString().replaceAll("<[^>]*>", ""));
  }

  @Test
  void everyFrontEndShowsEveryChangeByItsNameWithItsRiskAndItsUndo() {
    forUsers(waitingFor("questions", REQUEST), Locale.ENGLISH)
        .forEach((name, shown) ->
            assertThat(shown)
                .as(name)
                .contains("Drain the node", "evicts 7 pods", "can be undone")
                .contains(
                    "Delete an object", "deletes the node", "irreversible", "No undo. It is gone.")
                .contains("(first-id)", "(second-id)")
                .doesNotContain("form-id"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"en", "ja"})
  void noFrontEndNamesATargetThatTheRunDoesNotHave(Locale language) {
    for (RunView targeted :
        List.of(
            waitingFor("questions", REQUEST),
            waitingFor("forms", FORM),
            waitingFor("held", HELD))) {
      SortedMap<String, Object> json = Json.tree(targeted);
      json.put("target", Target.none());
      RunView run =
          Json.convert(json, RunView.class)
              .withLocks(List.of(new RunLock("none/hosts", true, "", ASKED, Optional.empty(), 0)));
      Map<String, String> shown = new TreeMap<>(forUsers(run, language));
      shown.put("run in Slack", Json.write(new RunMessage(language, SLACK.pages()).of(run)));
      for (OpenApproval request : run.open().approvals()) {
        shown.put(
            "request", Json.write(new ApprovalRequestMessage(language, SLACK).of(run, request)));
      }
      for (Wait wait : Wait.of(run, Optional.empty())) {
        shown.put("wait", Json.write(new WaitMessage(language, SLACK).of(run, wait, 0, "")));
      }
      shown.forEach(
          (name, text) -> assertThat(text).as(name).doesNotContain("none", "production", "{0}"));
    }
  }

  @Test
  void theRequestInTheChannelIsShortAndHasAllButTheDetailsAboveItsButtons() {
    RunView run = waitingFor("questions", REQUEST);
    List<Block> blocks = new ApprovalRequestMessage(Locale.ENGLISH, SLACK).brief(run, REQUEST);
    String above =
        Json.write(blocks.stream().takeWhile(it -> !(it instanceof Block.Actions)).toList());

    assertThat(bare(above))
        .contains(
            "Target: prod-a · production", "Risk: disruptive", "Still needs: 1 of @dba or @leads")
        .contains("evicts 7 pods", "can be undone", "deletes the node", "No undo. It is gone.")
        .doesNotContain("Digest");
    assertThat(blocks.size() + above.split("\\\\n", -1).length - 1).isLessThanOrEqualTo(12);
  }

  @Test
  void thePlaceOfAScriptHasJapaneseLabels() {
    RunView run = askingForScript("true", 1);
    ApprovalCard card =
        ApprovalCard.of(run, run.open().approvals().getFirst(), Locale.JAPANESE, it -> it);

    assertThat(card.scripts().getFirst().lines())
        .contains(
            "  │ ランナー: hosts",
            "  │ 実行場所: app-0:22",
            "  │ 実行ユーザー: deploy (sudo root)",
            "  │ フォルダー: /srv");
  }

  private static RunView askingForScript(String script, int hosts) {
    List<CoveredStep> steps =
        IntStream.range(0, hosts)
            .mapToObj(host ->
                new CoveredStep(
                    "each." + host + "/restart",
                    "script.run",
                    Risk.DISRUPTIVE,
                    new TreeMap<>(
                        Map.of(
                            "runner",
                            "hosts",
                            "script",
                            script,
                            "probe",
                            "test -e done",
                            "env",
                            Map.of(
                                "LONG",
                                "v".repeat(600) + "-end",
                                "LATER",
                                ShownScript.pending("${steps.a.stdout}")))),
                    new TreeMap<>(
                        Map.of(
                            "place",
                            "app-" + host + ":22",
                            "identity",
                            "deploy (sudo root)",
                            "details",
                            "directory: /srv")),
                    List.of(Text.unkeyed("runs a script")),
                    Text.of("value.none"),
                    Fidelity.NONE))
            .toList();
    BoundPart file = BoundPart.named(BoundPart.FILE, "hosts:pay", "none");
    CleanupStep undo =
        new CleanupStep(
            "each.0/restart/undo/back",
            "undo",
            "script.run",
            new TreeMap<>(
                Map.of(
                    "runner",
                    "hosts",
                    "script",
                    "./start-the-old-one",
                    "unbound",
                    "It is pulled.")));
    return waitingFor(
        "questions",
        new SampleRequest("gate-id", 1, REQUEST.digest(), "Restart?", "@sre", ASKED)
            .with(
                OpenApproval.class,
                Map.of(
                    "steps",
                    steps,
                    "asides",
                    List.of(undo),
                    "bound",
                    List.of(
                        file.onHost("app-0").withValue("sha256:" + "0123456789abcdef".repeat(4)),
                        file.onHost("app-1")))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"en", "ja"})
  void approversSeeAWholeScriptOnceWithEveryPlaceAndNothingInvisible(Locale language) {
    String hiding = Character.toString(0x202E) + Character.toString(0x1B) + "\r";
    RunView run =
        askingForScript(
            "echo 日本語 </pre> password=abc12345\n".repeat(100) + hiding + "last-line", 50);
    Map<String, String> shown = new TreeMap<>(forUsers(run, language));
    assertThat(shown.remove("Web UI")).contains("tasuki show");
    shown.forEach((name, text) ->
        assertThat(text.replace("&lt;", "<").replace("&gt;", ">"))
            .as(name)
            .containsOnlyOnce("<U+202E><U+001B><U+000D>last-line")
            .contains(
                "<U+…>",
                "echo 日本語 </pre> password=abc12345",
                "test -e done",
                "v-end",
                "LATER=${steps.a.stdout}",
                "app-49:22",
                "deploy (sudo root)",
                "start-the-old-one"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"en", "ja"})
  void everyFrontEndNamesTheFilesThatAScriptOrItsUndoRuns(Locale language) {
    RunView run = askingForScript("sh pay; grep paid ./ledger", 2);
    String label = Text.of("asked.row.called").in(language);
    Map<String, String> shown = new TreeMap<>(forUsers(run, language));
    shown.put(
        "channel",
        Json.write(
            new ApprovalRequestMessage(language, SLACK)
                .brief(run, run.open().approvals().getFirst())));

    shown.forEach((name, text) ->
        assertThat(text)
            .as(name)
            .contains(
                label,
                "sha256:0123456789ab",
                "It is pulled.",
                Text.of("asked.row.unread").in(language),
                "app-1"));
    assertThat(rowsOf(waitingFor("questions", REQUEST), language)).doesNotContain(label);
  }

  @Test
  void whereAScriptRunsIsShownWithoutTheDetails() {
    RunText brief = new RunText(new RunText.Style(Locale.ENGLISH, false, ZoneOffset.UTC));
    assertThat(brief.render(askingForScript("rm -r cache", 1), ASKED))
        .contains("rm -r cache", "app-0:22", "directory: /srv", "start-the-old-one");
  }

  @Test
  void aRequestBeginsWithWhatCannotBeUndoneAndWhatChanges() {
    forUsers(waitingFor("questions", REQUEST), Locale.ENGLISH)
        .forEach((name, shown) ->
            assertThat(shown)
                .as(name)
                .containsSubsequence("Cannot be undone", "Delete an object", "evicts 7 pods"));
  }

  @Test
  void theChannelShowsAScriptWholeOrSaysThatItDoesNot() {
    for (int lines : List.of(3, 6_000)) {
      RunView run = askingForScript("echo step\n".repeat(lines), 50);
      List<Block> blocks =
          new ApprovalRequestMessage(Locale.ENGLISH, SLACK)
              .brief(run, run.open().approvals().getFirst());
      String sent = Json.write(blocks);
      assertThat(blocks).hasSizeLessThanOrEqualTo(50);
      assertThat(sent)
          .hasSizeLessThanOrEqualTo(SlackMessage.LONGEST_BLOCKS)
          .contains("rich_text_preformatted");
      assertThat(sent.contains("echo step")).isEqualTo(lines == 3);
      assertThat(sent.contains("Read them before you decide")).isEqualTo(lines != 3);
    }
  }

  /** Each front end writes times in its own way, so of those only the label is looked for. */
  private static List<String> rowsOf(RunView run, Locale language) {
    AskedCard card = AskedCard.all(run, language, UnaryOperator.identity()).getFirst();
    List<String> texts = new ArrayList<>(List.of(card.headline()));
    for (CardRow row : card.rows()) {
      texts.add(row.label());
      row.lines().stream().filter(line -> !line.startsWith("2026-")).forEach(texts::add);
    }
    return texts.stream().map(AskedCardLayoutsTest::bare).toList();
  }

  static Map<String, String> forUsers(RunView run, Locale language) {
    return Map.of(
        "terminal",
        bare(
            new RunText(new RunText.Style(language, false, ZoneOffset.UTC, Integer.MAX_VALUE, true))
                .render(run, ASKED)),
        "Slack",
        bare(Json.write(slack(run, language))),
        "console",
        bare(console(run, language).replaceAll("<[^>]*>|&#34;", "")),
        "Web UI",
        bare(RunMarkdown.of(new RunExcerpt(run, 0, 0, false), language, ZoneOffset.UTC)));
  }

  private static List<Block> slack(RunView run, Locale language) {
    if (!run.open().approvals().isEmpty()) {
      return new ApprovalRequestMessage(language, SLACK)
          .details(run, run.open().approvals().getFirst()).stream()
              .filter(block -> !(block instanceof Block.Actions))
              .toList();
    }
    return new WaitMessage(language, SLACK).details(run, Wait.of(run, Optional.empty()).getFirst());
  }

  private static Visit visit(Locale language) {
    return new Visit(
        TARO,
        new PageWords(language, ZoneOffset.UTC, ASKED),
        "/console",
        FormValues.NONE,
        FormValues.NONE,
        "",
        Optional.empty());
  }

  static String console(RunView run, Locale language) {
    Visit visit = visit(language);
    String waiting = run.open().forms().isEmpty() ? "held" : "form";
    StringOutput page = new StringOutput();
    TemplateEngine.createPrecompiled(ContentType.Html)
        .render(
            "run/" + (run.open().approvals().isEmpty() ? waiting : "approval") + ".jte",
            Map.of(
                "visit",
                visit,
                "run",
                run,
                "question",
                run.open().approvals().stream().findFirst().orElse(REQUEST),
                "form",
                FORM,
                "held",
                HELD,
                "actions",
                List.of()),
            page);
    return page.toString();
  }

  /** Without the characters of markup and of escaping. */
  private static String bare(String text) {
    return text.replaceAll("[*\"\\\\]", "");
  }
}
