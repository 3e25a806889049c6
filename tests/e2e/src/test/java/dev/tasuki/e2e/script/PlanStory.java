package dev.tasuki.e2e.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.e2e.Cli;
import dev.tasuki.e2e.ManualStart;
import dev.tasuki.e2e.Recovery;
import dev.tasuki.e2e.console.Visitor;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.slack.ChannelMessage;
import dev.tasuki.values.json.Json;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A plan of 200 resources replaces one database, which its text names only near its end. */
record PlanStory(Sandbox sandbox) {
  private static final String LOSS = "To be destroyed or replaced (1)";
  private static final String DATABASE = "aws_db_instance.orders";
  private static final String LAST_LINE = "Plan: 1 to add, 199 to change, 1 to destroy.";

  void play() {
    Recovery runs = Recovery.watching(sandbox);
    Visitor hanako = Visitor.signedIn(sandbox.starterUrl(), sandbox.person(DemoPerson.HANAKO));
    Cli cli = new Cli(sandbox, DemoPerson.HANAKO);
    String run = ManualStart.execute(sandbox, "apply-plan", Map.of(), "the weekly release");
    var _ = runs.awaitApprovalRequest(run);
    var _ = runs.await(run, "is asked in Slack", _ -> message("Approval needed").isPresent());

    ChannelMessage asked = message("Approval needed").orElseThrow();
    assertThat(asked.text().lines().findFirst().orElseThrow()).contains(LOSS, DATABASE);
    assertThat(Json.write(asked.blocks().get(1))).contains(LOSS, DATABASE);
    Matcher link =
        Pattern.compile("(/console/runs/[^|]*/previews/\\p{XDigit}{64})\\|")
            .matcher(Json.write(asked.blocks()));
    assertThat(link.find()).isTrue();
    Visitor.Seen whole = hanako.get(link.group(1));
    assertThat(whole.html()).contains("&lt;b&gt;orders", LAST_LINE).doesNotContain("<b>orders");
    assertThat(hanako.get(link.group(1) + "0").status()).isEqualTo(404);

    String page = ConsoleLinks.runPath(run);
    assertThat(hanako.get(page).html())
        .containsSubsequence(
            "Apply this plan?",
            LOSS,
            DATABASE,
            "It was made from the main branch.",
            "199 to change",
            "Refreshing state",
            link.group(1),
            "echo applied",
            "button danger\">Approve and destroy")
        .containsOnlyOnce(LOSS);
    assertThat(cli.say("show", run)).contains(LOSS, "--preview").doesNotContain(LAST_LINE);
    assertThat(cli.say("show", run, "--preview"))
        .containsSubsequence(LOSS, "web[1]: Refreshing", "│ " + LAST_LINE);

    runs.approve(run);
    RunView end =
        runs.await(run, "ends", view -> view.state().ended() || !view.open().held().isEmpty());
    assertThat(end.state()).as(end.progress().now()).isEqualTo(RunState.DONE);
    var _ = runs.await(run, "is approved in Slack", _ -> message("Approved").isPresent());
    assertThat(Json.write(message("Approved").orElseThrow().blocks()))
        .containsSubsequence(LOSS, DATABASE, "199 to change");
    assertThat(hanako.get(page).html()).containsSubsequence(LOSS, DATABASE, link.group(1));
  }

  private Optional<ChannelMessage> message(String state) {
    return sandbox.slack().fake().messages().stream()
        .filter(it -> Json.write(it.blocks()).contains(state + " · Apply this plan?"))
        .findFirst();
  }
}
