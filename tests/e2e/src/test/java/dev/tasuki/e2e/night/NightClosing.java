package dev.tasuki.e2e.night;

import static dev.tasuki.sandbox.DemoPerson.TARO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.slack.incident.IncidentButtons;
import dev.tasuki.slack.run.RunButtons;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;

/**
 * The end of the night: what is left behind is dealt with, and the report is signed.
 *
 * @param node that has failed, and is still cordoned
 */
record NightClosing(NightStage stage, Responders people, Instant began, String node) {
  static final String CAUSE =
      "The node lost its network, and its pods stayed in the load balancer.";

  void isRefusedUntilNothingIsLeft() throws InterruptedException {
    assertThat(people.type(TARO, "incident close"))
        .contains("TSK352", "Failed rollback", "Silence ShopRestarts");
    String run = people.start(TARO, "incident-close-and-review quiet=1s");
    RunView refused = people.run(run, "ends", it -> it.state().ended());
    assertThat(refused.state()).isEqualTo(RunState.REFUSED);
    IncidentView view =
        people.incident(
            "it knows what is left", it -> it.runs().stream().noneMatch(IncidentRun::open));
    assertThat(view.obstacles())
        .extracting(IncidentView.Obstacle::text)
        .hasSize(3)
        .contains("Node " + node + " cordon")
        .anyMatch(text -> text.startsWith("Alertmanager silence"));

    stage.skip(Duration.ofMinutes(5));
    liftTheSilenceByHand();
    for (IncidentView.Obstacle left : view.obstacles()) {
      if (left.cause() == IncidentView.Cause.DEBT) {
        people.say(TARO, "settle " + left.id() + " Lifted by hand with amtool");
      } else if (left.text().contains(node)) {
        people.say(
            TARO, "settle " + left.id() + " It stays cordoned until it is replaced; see the todo");
      }
    }
    people.say(
        TARO,
        "action-item jiro "
            + LocalDate.ofInstant(began, ZoneOffset.UTC).plusDays(2)
            + " Replace "
            + node);
  }

  private void liftTheSilenceByHand() {
    stage.systems().inject((_, usual) -> Optional.of(usual.get()));
    HttpRequest.Builder lift =
        HttpRequest.newBuilder(URI.create(stage.systems().url() + "/alerts/api/v2/silence/1"))
            .header("Authorization", "Bearer " + stage.systems().token())
            .DELETE();
    assertThat(Responders.send(lift).statusCode()).isEqualTo(200);
  }

  IncidentView theReportIsCompletedAndSigned() throws InterruptedException {
    String run = people.start(TARO, "incident-close-and-review quiet=2s");
    people.in(TARO).click(people.message(run, RunButtons.ANSWER), RunButtons.ANSWER);
    people.in(TARO).awaitWindow("parameter:cause");
    people
        .in(TARO)
        .fill("parameter:cause", CAUSE)
        .fill(
            "parameter:scope",
            "Checkout of the shop: some customers at first, most in the second half")
        .fill(
            "parameter:prevention",
            "Alert when a NotReady node still gets traffic\nLet Tasuki's token lift silences");
    people.submit(TARO);
    assertThat(people.run(run, "ends", it -> it.state().ended()).state()).isEqualTo(RunState.DONE);
    people.incident(
        "it is closed",
        it -> it.closed().isPresent() && it.runs().stream().noneMatch(IncidentRun::open));
    people.in(TARO).click(people.message(IncidentButtons.of("sign")), IncidentButtons.of("sign"));
    people.in(TARO).awaitWindow(CAUSE);
    assertThat(people.submit(TARO)).doesNotContain("TSK");
    assertThat(people.message("signed revision").toString()).doesNotContain("sha256:");
    return people.incident("it is signed", it -> it.signature().isPresent());
  }
}
