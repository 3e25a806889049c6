package dev.tasuki.sandbox.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.values.json.Json;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Answers identity and access reviews. By default everything is allowed except privilege
 * escalation, which a test can enable.
 */
final class SelfReviews {
  private static final String WHO = "/apis/authentication.k8s.io/v1/selfsubjectreviews";
  private static final String MAY = "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews";
  private static final Set<String> STRONG = Set.of("escalate", "bind", "impersonate");

  private final Set<String> allowed = ConcurrentHashMap.newKeySet();
  private final Set<String> forbidden = ConcurrentHashMap.newKeySet();

  void forbid(String right) {
    forbidden.add(right);
  }

  /** From now on everybody may do this, such as {@code escalate clusterroles}. */
  void allow(String right) {
    allowed.add(right);
  }

  /** Empty for any other request. */
  Optional<ObjectNode> answer(LoopbackHttp.Request request) {
    return switch (request.path()) {
      case WHO -> Optional.of(who(request));
      case MAY -> Optional.of(may(Patches.object(request.body())));
      default -> Optional.empty();
    };
  }

  private static ObjectNode who(LoopbackHttp.Request request) {
    ObjectNode review = Json.mapper().createObjectNode();
    review.put("apiVersion", "authentication.k8s.io/v1").put("kind", "SelfSubjectReview");
    String token = request.header("authorization").replaceFirst("^Bearer ", "");
    review.withObject("/status/userInfo").put("username", token.replace("fake", "tasuki"));
    return review;
  }

  private ObjectNode may(ObjectNode review) {
    JsonNode asked = review.at("/spec/resourceAttributes");
    String verb = asked.path("verb").asText();
    String right = verb + " " + asked.path("resource").asText();
    boolean may = !forbidden.contains(right) && (!STRONG.contains(verb) || allowed.contains(right));
    review.withObject("/status").put("allowed", may);
    return review;
  }
}
