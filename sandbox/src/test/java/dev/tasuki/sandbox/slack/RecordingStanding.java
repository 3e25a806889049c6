package dev.tasuki.sandbox.slack;

import dev.tasuki.protocol.api.GrantRequest;
import dev.tasuki.protocol.api.RevocationRequest;
import dev.tasuki.protocol.api.StandingRequest;
import dev.tasuki.protocol.api.StandingView;
import dev.tasuki.protocol.standing.StandingJudge;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.starter.standing.StandingService;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Has one standing approval that waits for a grant, and records the orders about it. */
final class RecordingStanding implements StandingService {
  final List<Record> orders = new CopyOnWriteArrayList<>();
  volatile String script = "true";
  volatile String line = "Parameter area: logs";

  @Override
  public List<StandingView> list(Person person) {
    return List.of(show(person, "sa-1"));
  }

  @Override
  public StandingView show(Person person, String id) {
    Text says = Text.of("standing.waiting", "@sre");
    return new StandingView(
        id,
        "tidy",
        "prod-a",
        StandingJudge.State.WAITING,
        says,
        2,
        "sha256:1",
        "bob",
        "Nightly <!channel>",
        Instant.EPOCH,
        List.of(
            StandingView.Section.of(
                Text.of("standing.section.fixed"), List.of(Text.literal(line)))),
        List.of(script),
        0,
        List.of(),
        true,
        true);
  }

  @Override
  public StandingView request(Person person, StandingRequest request) {
    orders.add(request);
    return show(person, "sa-1");
  }

  @Override
  public StandingView grant(Person person, String id, GrantRequest request) {
    orders.add(request);
    return show(person, id);
  }

  @Override
  public StandingView revoke(Person person, String id, String reason) {
    orders.add(new RevocationRequest(reason));
    return show(person, id);
  }
}
