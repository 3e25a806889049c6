package dev.tasuki.catalogue.answer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.catalogue.gitops.TraceFault;
import dev.tasuki.catalogue.kubernetes.diagnosis.Cause;
import dev.tasuki.catalogue.kubernetes.diagnosis.Offer;
import dev.tasuki.catalogue.kubernetes.fixes.FixLookup;
import dev.tasuki.values.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Gives a test's diagnosis or trace the offers of the shipped table, unless it states its own. */
final class ScriptedOffers {
  private static final String OFFER = "offer";

  private ScriptedOffers() {}

  static void addToDiagnosis(ObjectNode answer, JsonNode call) {
    FixLookup offers =
        new FixLookup(
            List.of(),
            call.path("namespace").asText(),
            call.path("of").asText(),
            answer.path("workload").asText());
    List<Cause> causes = new ArrayList<>();
    for (JsonNode written : answer.path("causes")) {
      add((ObjectNode) written, offers.of(cause(written), Optional.empty()));
      causes.add(cause(written));
    }
    add(answer, FixLookup.first(causes));
    answer.put("mayBeLock", FixLookup.mayBeLock(causes));
  }

  static void addToTrace(ObjectNode answer, JsonNode call) {
    ObjectNode fault = call.<ObjectNode>deepCopy().put("field", call.path("field").asText());
    add(
        answer,
        FixLookup.of(
            Json.convert(fault, TraceFault.Input.class),
            Json.convert(answer, TraceFault.Output.class)));
  }

  /** A test may leave out the kind and the action, which a real cause always has. */
  private static Cause cause(JsonNode written) {
    ObjectNode whole = written.deepCopy();
    if (whole.path("kind").asText().isEmpty()) {
      whole.put("kind", "unavailable");
    }
    if (whole.at("/fix/action").asText().isEmpty()) {
      whole.withObject("/fix").put("action", "manual");
    }
    return Json.convert(whole, Cause.class);
  }

  private static void add(ObjectNode holder, Offer offer) {
    if (holder.path(OFFER).equals(Json.mapper().valueToTree(Offer.none()))) {
      holder.set(OFFER, Json.mapper().valueToTree(offer));
    }
  }
}
