package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.api.OneOffPlan;
import dev.tasuki.protocol.api.OneOffRequest;
import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.values.json.Json;
import java.util.Map;

/** Proposes one-off runs through the API, as Taro. */
record Proposals(Sandbox sandbox) {
  static OneOffRequest of(String commands) {
    return Json.convert(
        Map.of("commands", commands, "reason", "Checkout is down"), OneOffRequest.class);
  }

  StarterApi.Answer post(String route, Object body) {
    return sandbox
        .api()
        .post("/api/v1/" + route, sandbox.person(DemoPerson.TARO), Json.write(body));
  }

  OneOffPlan plan(OneOffRequest request) {
    StarterApi.Answer answer = post("one-off-plans", request);
    Recovery.done(answer);
    return Json.read(answer.body(), OneOffPlan.class);
  }

  /** Confirms the plan, and returns the id of its run. */
  String start(String commands) {
    return start(of(commands));
  }

  String start(OneOffRequest request) {
    StarterApi.Answer answer = post("one-off-runs", request.confirmed(plan(request)));
    assertThat(answer.status()).as(answer.body()).isEqualTo(202);
    return Json.read(answer.body(), StartAnswer.class).id();
  }
}
