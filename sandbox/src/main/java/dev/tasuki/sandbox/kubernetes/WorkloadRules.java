package dev.tasuki.sandbox.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Refuses the common mistakes in a workload, in the words of the API server. */
record WorkloadRules(Resource resource, ObjectNode workload) {
  private static final int MOST_REPLICAS = 500;
  private static final String NAME = "[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?";
  private static final String CONTAINERS = "spec.template.spec.containers";
  private static final List<String> MAPS_OF_TEXTS =
      List.of(
          "metadata.labels",
          "metadata.annotations",
          "spec.selector.matchLabels",
          "spec.template.metadata.labels",
          "spec.template.metadata.annotations");
  private static final String OF_A_DEPLOYMENT =
      "replicas|selector|template|strategy|minReadySeconds|revisionHistoryLimit|paused"
          + "|progressDeadlineSeconds";
  private static final String OF_A_CONTAINER =
      "name|image|imagePullPolicy|command|args|workingDir|ports|env|envFrom|resources|resizePolicy"
          + "|restartPolicy(Rules)?|volume(Mounts|Devices)|(liveness|readiness|startup)Probe"
          + "|lifecycle|terminationMessage(Path|Policy)|securityContext|stdin(Once)?|tty";

  /**
   * Removes the unknown fields of a Deployment's spec and of containers.
   *
   * @param strict whether they are refused instead
   */
  void dropUnknownFields(boolean strict) {
    if (resource.equals(Resource.DEPLOYMENTS)) {
      dropUnknown("spec", OF_A_DEPLOYMENT, strict);
    }
    for (int i = 0; i < field(CONTAINERS).size(); i++) {
      dropUnknown(CONTAINERS + "[" + i + "]", OF_A_CONTAINER, strict);
    }
  }

  private void dropUnknown(String place, String known, boolean strict) {
    if (!(field(place) instanceof ObjectNode object)) {
      throw invalid(place, "Required value");
    }
    for (String name : object.propertyStream().map(Map.Entry::getKey).toList()) {
      if (!name.matches(known)) {
        if (strict) {
          throw ApiStatus.of(
              400,
              "BadRequest",
              "strict decoding error: unknown field \"%s.%s\"".formatted(place, name));
        }
        object.remove(name);
      }
    }
  }

  /** Checks a workload that has its defaults, beside the stored one if it replaces that. */
  void check(Optional<ObjectNode> before) {
    require("metadata.name", Fields.name(workload).matches(NAME), "must be an RFC 1123 subdomain");
    if (Scales.OF.contains(resource)) {
      JsonNode replicas = field("spec.replicas");
      require("spec.replicas", replicas.isIntegralNumber(), "must be an integer");
      require("spec.replicas", replicas.asLong() >= 0, "must be greater than or equal to 0");
      require(
          "spec.replicas",
          replicas.asDouble() <= MOST_REPLICAS,
          "this fake cluster runs at most " + MOST_REPLICAS);
    }
    checkTexts();
    JsonNode selector = field("spec.selector");
    require("spec.selector", !selector.isEmpty(), "empty selector is invalid");
    require(
        "spec.template.metadata.labels",
        !field("spec.template.metadata.labels").isEmpty()
            && Selectors.matches(selector, field("spec.template")),
        "`selector` does not match template `labels`");
    require(
        "spec.selector",
        before.map(stored -> stored.at("/spec/selector").equals(selector)).orElse(true),
        "field is immutable");
    checkContainers();
    if (resource.equals(Resource.DEPLOYMENTS)) {
      checkStrategy();
    }
  }

  private void checkTexts() {
    for (String place : MAPS_OF_TEXTS) {
      JsonNode map = field(place);
      require(
          place,
          map.isMissingNode()
              || (map.isObject() && map.valueStream().allMatch(JsonNode::isTextual)),
          "must map names to strings");
    }
  }

  private void checkContainers() {
    if (field(CONTAINERS).isEmpty()) {
      throw invalid(CONTAINERS, "Required value");
    }
    for (int i = 0; i < field(CONTAINERS).size(); i++) {
      String place = CONTAINERS + "[" + i + "].";
      require(place + "name", field(place + "name").asText().matches(NAME), "must be a label");
      require(place + "image", !field(place + "image").asText().isBlank(), "must not be empty");
    }
  }

  private void checkStrategy() {
    String type = field("spec.strategy.type").asText();
    require("spec.strategy.type", type.matches("Recreate|RollingUpdate"), "is not supported");
    String rolling = "spec.strategy.rollingUpdate";
    if (type.equals("Recreate")) {
      require(rolling, field(rolling).isEmpty(), "may not be specified with 'Recreate'");
      return;
    }
    boolean moves = false;
    for (String limit : List.of(rolling + ".maxSurge", rolling + ".maxUnavailable")) {
      String amount = field(limit).asText();
      require(limit, amount.matches("[0-9]{1,4}%?"), "must be a number or a percentage");
      moves |= !amount.matches("0+%?");
    }
    require(rolling + ".maxUnavailable", moves, "may not be 0 when `maxSurge` is 0");
  }

  private JsonNode field(String place) {
    return workload.at("/" + place.replaceAll("[.\\[]", "/").replace("]", ""));
  }

  private void require(String place, boolean holds, String why) {
    if (!holds) {
      JsonNode value = field(place);
      throw invalid(
          place, value.isMissingNode() ? "Required value" : "Invalid value: " + value + ": " + why);
    }
  }

  private ApiStatus invalid(String place, String why) {
    return ApiStatus.of(
        422,
        "Invalid",
        "%s.apps \"%s\" is invalid: %s: %s"
            .formatted(resource.kind(), Fields.name(workload), place, why));
  }
}
