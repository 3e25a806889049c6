package dev.tasuki.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.browser.Page;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.journal.bundle.EvidenceBundle;
import dev.tasuki.processes.Await;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.slack.incident.IncidentButtons;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.rendering.PDFRenderer;
import org.apache.pdfbox.text.PDFTextStripper;

/** An incident from its opening to its evidence, with pictures of its card and of its report. */
record IncidentPictures(Sandbox sandbox, Page page, String language, Path desk, Path pictures) {
  private static final int PHONE_WIDTH = 375;

  /** What a phone of that width leaves between Slack's own bars. */
  private static final int PHONE_HEIGHT = 640;

  private static final String ID = "INC-[0-9]{4}-[0-9]+";

  void take() throws IOException {
    String opened =
        new Cli(sandbox, DemoPerson.HANAKO)
            .say(
                "incident",
                "open",
                in("Checkout fails for some customers", "一部の決済が失敗しています"),
                "--severity",
                "sev2",
                "--target",
                sandbox.clusterName());
    String id =
        Pattern.compile(ID)
            .matcher(opened)
            .results()
            .findFirst()
            .orElseThrow(() -> new AssertionError(opened))
            .group();
    var _ = await(id, view -> !view.channel().isEmpty());
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    String run = recovery.alert();
    var _ = recovery.awaitApprovalRequest(run);
    say("phase", id, "identified");
    say(
        "status-update",
        id,
        in(
            "One node is NotReady, and its pods fail. We will replace it.",
            "ノード 1 台が NotReady で、その上の Pod が応答していません。ノードを交換します。"));
    card(await(id, view -> view.runs().stream().anyMatch(it -> !it.waits().isEmpty())), run);

    recovery.approve(run);
    assertThat(recovery.awaitEnd(run).state()).isEqualTo(RunState.DONE);
    complete(id);
    report(id);
    evidence(id, recovery.node());
  }

  private void card(IncidentView view, String run) {
    String channel =
        "[...document.querySelectorAll('#channels button')].find(it => it.innerText.includes(%s))"
            .formatted(Json.write(view.id().toLowerCase(Locale.ROOT)));
    page.await("lists the channel", channel);
    page.evaluate(channel + ".click()");
    page.evaluate("document.querySelector('main').style.width = '%dpx'".formatted(PHONE_WIDTH));
    String card = "article:has(.row):has([data-action='%s'])".formatted(IncidentButtons.of("more"));
    String found = "document.querySelector(" + Json.write(card) + ")";
    page.await(
        "shows the card",
        found + "?.innerText.includes(" + Json.write(view.news().orElseThrow().text()) + ")");
    page.picture(picture("card"), card);
    assertThat(page.evaluate(found + ".innerText").asText()).doesNotContain(run);
    assertThat(page.evaluate(found + ".offsetHeight").asInt()).isLessThan(PHONE_HEIGHT);
  }

  private void complete(String id) {
    IncidentView view = await(id, it -> it.runs().stream().noneMatch(IncidentRun::open));
    say("status-update", id, "--customer", in("Payments work again.", "決済は復旧しました。"));
    say("phase", id, "resolved");
    say("field", id, "occurred", view.opened().minus(Duration.ofMinutes(9)).toString());
    say(
        "field",
        id,
        "cause",
        in(
            "Logs filled the disk of a node. Its kubelet stopped, and its pods still received traffic.",
            "ログでノードのディスクが満杯になり kubelet が停止した。その後も Pod にトラフィックが流れ続けた。"));
    say(
        "field",
        id,
        "scope",
        in("About 12% of checkouts failed. No data was lost.", "決済の約 12% が失敗した。データの消失はない。"));
    say(
        "action-item",
        id,
        in("Alert on the disk usage of nodes", "ノードのディスク使用率のアラートを追加する"),
        "--owner",
        DemoPerson.TARO,
        "--due",
        LocalDate.ofInstant(view.opened(), ZoneOffset.UTC).plusWeeks(2).toString());
    say("close", id);
    say("sign", id, Integer.toString(await(id, it -> it.closed().isPresent()).revision()));
  }

  private void report(String id) throws IOException {
    Path file = desk.resolve("report.pdf");
    say("report", id, "--pdf", file.toString());
    PDFTextStripper first = new PDFTextStripper();
    first.setEndPage(1);
    try (PDDocument pdf = Loader.loadPDF(file.toFile())) {
      ImageIO.write(
          new PDFRenderer(pdf).renderImageWithDPI(0, 100),
          "png",
          pictures.resolve("report-" + language + ".png").toFile());
      assertThat(first.getText(pdf))
          .contains(in("Done: ", "【実施済み】"), in("not recorded", "記録なし"), "10. ")
          .doesNotContain(in("IN EFFECT", "適用中"), "node-replace:");
    }
  }

  private void evidence(String id, String node) {
    String config = sandbox.configuration().toString();
    List<String> audit = List.of("audit", "--config", config, "--incident", id);
    assertThat(
            Await.until(
                Duration.ofMinutes(1), () -> Cli.run(audit).text().contains("signed revision")))
        .isTrue();
    assertThat(Cli.run(audit).text()).containsPattern("decision +hanako +node-replace:");
    Path file = desk.resolve("incident.zip");
    assertThat(
            Cli.run(List.of("evidence", "export", id, "--config", config, "--out", file.toString()))
                .text())
        .contains("Intact", "up to its closing");
    String html =
        new String(
            Objects.requireNonNull(EvidenceBundle.read(file).parts().get("evidence.html")), UTF_8);
    assertThat(html.split("<h2>", -1)[3]).contains(node, "terminates instance i-");
  }

  private Path picture(String name) {
    return pictures.resolve("slack-%s-%s.png".formatted(name, language));
  }

  private String in(String english, String japanese) {
    return language.equals("ja") ? japanese : english;
  }

  private void say(String... words) {
    String[] line = Stream.concat(Stream.of("incident"), Stream.of(words)).toArray(String[]::new);
    assertThat(new Cli(sandbox, DemoPerson.HANAKO).say(line)).doesNotContain("tasuki: ");
  }

  private IncidentView await(String id, Predicate<IncidentView> wanted) {
    Supplier<IncidentView> view =
        () ->
            Json.read(
                sandbox
                    .api()
                    .get("/api/v1/incidents/" + id, sandbox.person(DemoPerson.HANAKO))
                    .body(),
                IncidentView.class);
    assertThat(Await.until(Duration.ofMinutes(2), () -> wanted.test(view.get())))
        .as(() -> view.get().toString())
        .isTrue();
    return view.get();
  }
}
