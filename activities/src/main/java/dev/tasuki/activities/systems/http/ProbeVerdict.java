package dev.tasuki.activities.systems.http;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.outbound.RawAnswer;
import dev.tasuki.activities.outbound.StepMarks;
import dev.tasuki.catalogue.http.HttpRequest.Input;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.Optional;
import java.util.function.BiPredicate;

/** Judges by the answer of a declared probe whether a lost request happened. */
final class ProbeVerdict {
  private ProbeVerdict() {}

  static ProbeAnswer of(Input lost, String probe, RawAnswer found) {
    ProbeAnswer notYet = new ProbeAnswer.DidNotHappen(Text.of("request.absent", probe));
    if (lost.method().equals("DELETE")) {
      return found.notFound() ? happened(found) : notYet;
    }
    if (found.notFound()) {
      return notYet;
    }
    Optional<JsonNode> sent =
        lost.body().<JsonNode>map(Json.mapper()::valueToTree).filter(body -> !body.isEmpty());
    if (sent.isPresent() && found.json().isPresent()) {
      if (shows(found.json().get(), sent.get(), ProbeVerdict::isSame)) {
        return happened(found);
      }
      // Of another method the body may be an order, such as to add 5, and not the new state.
      if (lost.method().equals("PUT")
          && shows(found.json().get(), sent.get(), ProbeVerdict::isComparable)) {
        return notYet;
      }
    }
    return new ProbeAnswer.CannotTell(Text.of("request.unclear", probe));
  }

  private static ProbeAnswer happened(RawAnswer found) {
    return StepMarks.found(KeptAnswer.ofChange(found));
  }

  /** Whether it has every field that was sent, at any depth, with a value that fits. */
  private static boolean shows(
      JsonNode found, JsonNode sent, BiPredicate<JsonNode, JsonNode> fits) {
    return (sent.isObject() && !sent.isEmpty())
        ? sent.propertyStream()
            .allMatch(field -> shows(found.path(field.getKey()), field.getValue(), fits))
        : fits.test(found, sent);
  }

  private static boolean isSame(JsonNode found, JsonNode sent) {
    return found.equals(
        (one, other) ->
            one.isNumber() && other.isNumber()
                ? one.decimalValue().compareTo(other.decimalValue())
                : one.equals(other) ? 0 : 1,
        sent);
  }

  /** A server may store a text or a list in another form than it was sent. */
  private static boolean isComparable(JsonNode found, JsonNode sent) {
    return isSame(found, sent)
        || (found.isBoolean() && sent.isBoolean())
        || (found.isIntegralNumber() && sent.isIntegralNumber());
  }
}
