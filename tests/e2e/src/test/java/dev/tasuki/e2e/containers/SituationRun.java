package dev.tasuki.e2e.containers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.processes.Await;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.scenario.OnCallResponders;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** One run in a situation, with responders who approve all that it asks, until it ends or holds. */
final class SituationRun {
  private static final Duration PATIENCE = Duration.ofMinutes(8);

  private final Sandbox sandbox;
  private final OnCallResponders responders;
  private final SituationNamespace namespace;
  private final JsonNode expected;
  private final String mode;
  private final String runbook;
  private final Set<String> said = new LinkedHashSet<>();
  private Optional<RunView> last = Optional.empty();
  private long before;
  private long least = Long.MAX_VALUE;

  SituationRun(Sandbox sandbox, SituationNamespace namespace, JsonNode expected, String mode) {
    this.sandbox = sandbox;
    this.responders = new OnCallResponders(sandbox);
    this.namespace = namespace;
    this.expected = namespace.filled(expected);
    this.mode = mode;
    this.runbook = expected.path("runbook").asText("pod-crashloop-recover");
  }

  /** Gives what is not as expected. */
  List<String> play() {
    ObjectNode parameters = (ObjectNode) namespace.filled(Situation.defaults("/with/" + runbook));
    expected.path("with").forEachEntry(parameters::set);
    before = namespace.servingSteadily();
    String id = responders.start(runbook, sandbox.clusterName(), Json.tree(parameters), mode);
    var _ = Await.until(PATIENCE, () -> standsStill(id));
    RunView run = last.orElseThrow(() -> new IllegalStateException("no worker shows " + id));
    if (!run.state().ended()) {
      responders.abort(id, false);
    }
    run.changes().forEach(change -> said.add("changed: " + change.what()));
    run.open().held().forEach(held -> said.add("held: " + held.why()));
    run.results().proposals().forEach(next -> said.add("next: " + next.runbook()));
    said.add(run.progress().now());
    return faults(run);
  }

  /** All that it has asked and said, and how many pods served. */
  @Override
  public String toString() {
    return "%s %s (%d served before, at least %d meanwhile)%n    %s"
        .formatted(mode, runbook, before, least, String.join("\n    ", said));
  }

  private boolean standsStill(String id) {
    least = Math.min(least, namespace.serving());
    Optional<RunView> seen = responders.look(id).map(RunPage::view);
    if (seen.isEmpty()) {
      return false;
    }
    last = seen;
    for (OpenApproval request : seen.get().open().approvals()) {
      said.add("asks: " + request.ask());
      request
          .steps()
          .forEach(step ->
              Text.inEnglish(step.effectTexts()).forEach(one -> said.add("effect: " + one)));
      responders.approve(id, request);
    }
    return seen.get().state().ended() || !seen.get().open().held().isEmpty();
  }

  private List<String> faults(RunView run) {
    List<String> faults = new ArrayList<>();
    String text = String.join("\n", said);
    String ending = expected.path("ends").asText("done");
    if (!run.shownState().equals(ending)) {
      faults.add("is " + run.shownState() + ", not " + ending);
    }
    for (JsonNode words : expected.path("says")) {
      if (!text.contains(words.asText())) {
        faults.add("does not say " + words);
      }
    }
    for (JsonNode words : expected.path("never")) {
      if (text.contains(words.asText())) {
        faults.add("says " + words);
      }
    }
    if (mode.equals("execute") && least < before - expected.path("stops").asInt()) {
      faults.add("left " + least + " of " + before + " pods serving");
    }
    return faults.stream().map(fault -> mode + " " + runbook + " " + fault).toList();
  }
}
