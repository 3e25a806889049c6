package dev.tasuki.simulator;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.catalogue.value.AnswerCompletion;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Answers {@code kubernetes.diagnose}. The name of the namespace says what is found there. */
final class SimulatedDiagnoses implements ReadingHandler<Diagnose.Input, Diagnose.Output> {
  /** The namespaces whose diagnosis never allows a standing approval. */
  static final List<String> DOUBTFUL =
      List.of("unconfirmed", "healthy", "denied", "mixed", "unrelated", "noisy");

  private final Scene scene;
  private final Set<StepId> doubtful = new HashSet<>();
  private int answers;

  SimulatedDiagnoses(Scene scene) {
    this.scene = scene;
  }

  @Override
  public ActionContract<Diagnose.Input, Diagnose.Output> contract() {
    return Diagnose.CONTRACT;
  }

  @Override
  public Diagnose.Output read(Diagnose.Input input, Attempt attempt) {
    if (DOUBTFUL.contains(input.namespace())) {
      doubtful.add(StepId.of(attempt.call()));
    }
    answers++;
    return Json.convert(
        AnswerCompletion.complete(
                contract().facts(new TreeMap<>()), Map.of("causes", causes(input.namespace())))
            .answer(),
        Diagnose.Output.class);
  }

  private List<Map<String, Object>> causes(String namespace) {
    return switch (namespace) {
      case "confirmed" -> List.of(cause("api", true, true));
      case "unconfirmed" -> List.of(cause("api", true, false));
      case "mixed" -> List.of(cause("api", true, true), cause("cart", true, false));
      case "unrelated" -> List.of(cause("cart", false, true));
      case "noisy" -> List.of(cause("api", true, true), cause("cart", false, false));
      case "fading" -> List.of(cause("api", true, answers == 1));
      case "curable" -> scene.targets.effects.isEmpty() ? causes("confirmed") : List.of();
      case "layered" -> List.of(cause("api", true, scene.targets.effects.isEmpty()));
      case "healthy" -> List.of();
      default -> throw Targets.error(RunbookError.TARGET_DENIED);
    };
  }

  private static Map<String, Object> cause(String name, boolean related, boolean confirmed) {
    return Map.of(
        "kind",
        "crash",
        "object",
        "Deployment/" + name,
        "fix",
        Map.of("action", "restart"),
        "related",
        related,
        "confirmed",
        confirmed);
  }

  /**
   * Whether a doubtful diagnosis has certainly come before a change: in its own guard, or in the
   * premise or the first step {@code why} of its run or an ancestor.
   */
  boolean doubt(StepId change) {
    return doubtful.stream()
        .anyMatch(it ->
            (it.path().equals("why") || it.path().startsWith("/guard"))
                ? (change.run() + ":").startsWith(it.run() + ":")
                : it.run().equals(change.run()) && it.path().startsWith(change.path() + "/guard"));
  }
}
