package dev.tasuki.sandbox.aws.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.tasuki.sandbox.aws.wire.MemberTrees;
import dev.tasuki.sandbox.aws.wire.WireCall;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Fills the placeholders of a scenario for one request. What was put in is not read again. */
final class ScenarioTemplates {
  static final Pattern PLACEHOLDER = Pattern.compile("(?<!\\$)\\$\\{([^.}]*)\\.?([^}]*)}");
  static final List<String> NAMES =
      List.of("request", "resource", "resources", "item", "id", "uuid", "now", "account", "region");
  private static final Pattern PLACEHOLDER_OR_ESCAPE =
      Pattern.compile("\\$\\$\\{|" + PLACEHOLDER.pattern());

  private final ObjectNode known = MemberTrees.object();
  private final SimulatedResources resources;

  ScenarioTemplates(WireCall call, SimulatedResources resources) {
    this(call.account(), call.region(), resources);
    known.set("request", call.parameters());
  }

  ScenarioTemplates(String account, String region, SimulatedResources resources) {
    this.resources = resources;
    String uuid = UUID.randomUUID().toString();
    known
        .put("uuid", uuid)
        .put("id", uuid.replace("-", "").substring(0, 17))
        .put("account", account)
        .put("region", region)
        .put("now", resources.now().truncatedTo(ChronoUnit.MILLIS).toString());
  }

  void define(String name, JsonNode value) {
    known.set(name, value);
  }

  JsonNode fill(JsonNode template) {
    if (template.isObject()) {
      ObjectNode result = MemberTrees.object();
      template.forEachEntry((key, value) -> result.set(text(key), fill(value)));
      return result.removeIf(JsonNode::isMissingNode);
    }
    if (template.isArray()) {
      return MemberTrees.mapItems(template, this::fill);
    }
    if (!template.isTextual()) {
      return template;
    }
    Matcher whole = PLACEHOLDER.matcher(template.asText());
    return whole.matches() ? value(whole) : TextNode.valueOf(text(template.asText()));
  }

  String text(String template) {
    return PLACEHOLDER_OR_ESCAPE
        .matcher(template)
        .replaceAll(found -> {
          JsonNode value = found.group(1) == null ? TextNode.valueOf("${") : value(found);
          return Matcher.quoteReplacement(
              value.isContainerNode() ? value.toString() : value.asText());
        });
  }

  private JsonNode value(MatchResult found) {
    if (!found.group(1).equals("resources")) {
      return MemberTrees.at(known.path(found.group(1)), found.group(2));
    }
    String[] path = found.group(2).split("\\.", 3);
    return path.length == 1
        ? resources.all(path[0])
        : MemberTrees.at(
            resources.read(path[0] + "/" + path[1]).orElse(MissingNode.getInstance()),
            path.length == 3 ? path[2] : "");
  }
}
