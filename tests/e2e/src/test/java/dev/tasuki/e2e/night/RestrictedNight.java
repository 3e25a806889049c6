package dev.tasuki.e2e.night;

import static dev.tasuki.sandbox.DemoPerson.HANAKO;
import static dev.tasuki.sandbox.DemoPerson.JIRO;
import static dev.tasuki.sandbox.DemoPerson.TARO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.runs.signed.ApprovalReference;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.sandbox.slack.Gestures;
import java.util.ArrayList;
import java.util.List;

/** After the night: an incident of the CSIRT, to which Jiro does not belong. */
final class RestrictedNight {
  static final String SECRET = "A signing key has leaked";

  private final NightStage stage;
  private final Responders people;

  RestrictedNight(NightStage stage) {
    this.stage = stage;
    this.people = new Responders(stage);
  }

  /** Nothing of it, and of a run in it, is anywhere that Jiro can look. */
  IncidentView play() throws InterruptedException {
    Gestures hanako = stage.slack().as(stage.person(HANAKO).slackUser());
    hanako.command("incident open SEV2 " + SECRET);
    hanako.awaitWindow(SECRET);
    hanako.fill("restricted", "@csirt").fill("marks", "security").fill("target", "prod-a").submit();
    IncidentView view = people.attend(SECRET);
    people.message("You are being paged");
    String run =
        people.start(
            TARO,
            "incident-initial-response summary=\"" + SECRET + "\" impact=none category=storage");
    assertThat(people.run(run, "ends", it -> it.state().ended()).state()).isEqualTo(RunState.DONE);
    people.message(run, "· done");

    String user = stage.person(JIRO).slackUser();
    Gestures jiro = stage.slack().as(user);
    jiro.command("incident show " + view.id());
    jiro.awaitTold("TSK350");
    jiro.command("incident list");
    List<Object> seen =
        new ArrayList<>(
            List.of(jiro.awaitWindow("Open incidents").json(), stage.slack().channels(user)));
    stage
        .slack()
        .channels(user)
        .keySet()
        .forEach(channel -> seen.add(stage.slack().messages(channel)));
    seen.add(people.get("/api/v1/incidents?all=true", JIRO).body());
    stage.systems().requests().forEach(request -> seen.add(request.body().text()));
    assertThat(seen.toString())
        .contains(Night.TITLE)
        .doesNotContain(SECRET, run)
        .doesNotContainIgnoringCase(view.id());
    assertThat(people.get("/api/v1/runs/" + Responders.encoded(run), JIRO).body())
        .contains("TSK")
        .doesNotContain(SECRET);
    assertThat(stage.slack().isPrivate(view.channel())).isTrue();
    return view;
  }

  /** A run in it that waits at its gate. */
  String ask(String node) throws InterruptedException {
    String run = people.start(TARO, "node-empty node=" + node + " reason=\"" + SECRET + "\"");
    people.message(run, ApprovalReference.APPROVE);
    return run;
  }
}
