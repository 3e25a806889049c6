package dev.tasuki.activities.gitops.render.argocd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.ObjectTrees;
import dev.tasuki.activities.gitops.render.files.WhyNot;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Does to a kustomization what {@code kustomize edit set image} does. */
final class ImageOverrides {
  /** In place of a name, a tag or a digest, this keeps the one that the kustomization has. */
  private static final String KEEP = "*";

  private static final Pattern IMAGE =
      Pattern.compile("(?:([^=]+)=)?([^=@]+?)(?::([\\w.-]*|\\*))?(?:@(.+))?");

  private ImageOverrides() {}

  static void set(ObjectNode kustomization, List<String> overrides) throws NotRendered {
    if (overrides.isEmpty()) {
      return;
    }
    SortedMap<String, JsonNode> before = new TreeMap<>();
    kustomization.path("images").forEach(one -> before.putIfAbsent(one.path("name").asText(), one));
    SortedMap<String, JsonNode> after = new TreeMap<>(before);
    for (String override : overrides) {
      Matcher parts = IMAGE.matcher(override);
      if (!parts.matches()) {
        throw WhyNot.of(Text.of("render.bad-setting", override));
      }
      String name = Objects.toString(parts.group(1), parts.group(2));
      JsonNode old = before.getOrDefault(name, MissingNode.getInstance());
      ObjectNode image = ObjectTrees.newObject().put("name", name);
      put(image, "newName", parts.group(1) == null ? "" : parts.group(2), old);
      put(image, "newTag", Objects.toString(parts.group(3), ""), old);
      put(image, "digest", Objects.toString(parts.group(4), ""), old);
      after.put(name, image);
    }
    kustomization.putArray("images").addAll(after.values());
  }

  private static void put(ObjectNode image, String field, String given, JsonNode old) {
    String value = given.equals(KEEP) ? ObjectTrees.text(old.path(field)) : given;
    if (!value.isEmpty()) {
      image.put(field, value);
    }
  }
}
