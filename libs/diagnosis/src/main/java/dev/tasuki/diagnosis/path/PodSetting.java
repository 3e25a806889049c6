package dev.tasuki.diagnosis.path;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A variable, an argument or a file that configures a container.
 *
 * @param source kind and name of the ConfigMap or Secret that has it; empty for the template
 * @param key its key there
 * @param value empty for that of a Secret
 */
public record PodSetting(String container, String name, String value, String source, String key) {
  /** The name of a container's command line. */
  static final String COMMAND = "command";

  /** The variables of a workload. Of two with one name, the later one counts. */
  public static List<PodSetting> variables(Cluster cluster, Workload workload) {
    List<PodSetting> all = new ArrayList<>();
    for (JsonNode container : workload.containers()) {
      String in = container.path("name").asText();
      Map<String, PodSetting> named = new LinkedHashMap<>();
      for (JsonNode from : ApiFields.list(container.path("envFrom"))) {
        String source = "ConfigMap/" + from.at("/configMapRef/name").asText();
        String prefix = from.path("prefix").asText();
        data(cluster, workload, source)
            .forEach((key, value) ->
                named.put(prefix + key, new PodSetting(in, prefix + key, value, source, key)));
      }
      for (JsonNode variable : ApiFields.list(container.path("env"))) {
        String name = variable.path("name").asText();
        String source = source(variable.path("valueFrom"));
        String key = variable.findPath("key").asText();
        String value =
            source.isEmpty()
                ? variable.path("value").asText()
                : data(cluster, workload, source).getOrDefault(key, "");
        for (PodSetting earlier : named.values()) {
          value = value.replace("$(" + earlier.name() + ")", ShortText.of(earlier.value(), 300));
          value = ShortText.of(value, 1000);
        }
        named.put(name, new PodSetting(in, name, value, source, key));
      }
      all.addAll(named.values());
    }
    return all;
  }

  /** Its command lines, and the files that it mounts from ConfigMaps. */
  public static List<PodSetting> texts(Cluster cluster, Workload workload) {
    List<PodSetting> all = new ArrayList<>();
    for (JsonNode container : workload.containers()) {
      String line =
          String.join(" ", ApiFields.texts(container.path("command")))
              + " "
              + String.join(" ", ApiFields.texts(container.path("args")));
      all.add(new PodSetting(container.path("name").asText(), COMMAND, line, "", ""));
    }
    for (String source : mounted(workload).toList()) {
      data(cluster, workload, source)
          .forEach((key, value) -> all.add(new PodSetting("", key, value, source, key)));
    }
    return all;
  }

  /** Kind and name of the ConfigMaps and Secrets that give it variables, read once at a start. */
  public static List<String> environment(Workload workload) {
    return workload.containers().stream()
        .flatMap(container ->
            Stream.concat(
                ApiFields.list(container.path("envFrom")).stream(),
                ApiFields.list(container.path("env")).stream().map(one -> one.path("valueFrom"))))
        .map(PodSetting::source)
        .filter(source -> !source.isEmpty())
        .distinct()
        .toList();
  }

  /** Kind and name of all the ConfigMaps and Secrets that it uses. */
  public static List<String> sources(Workload workload) {
    return Stream.concat(environment(workload).stream(), mounted(workload)).distinct().toList();
  }

  /** The Secrets among those. */
  public static List<String> secrets(Workload workload) {
    return sources(workload).stream().filter(id -> id.startsWith("Secret/")).toList();
  }

  /** The ConfigMaps and Secrets that it uses, as far as they were read. */
  public static Stream<ApiObject> sources(Cluster cluster, Workload workload) {
    return sources(workload).stream()
        .flatMap(id -> cluster.find(workload.namespace(), id).stream());
  }

  private static Stream<String> mounted(Workload workload) {
    return ApiFields.list(workload.template().at("/spec/volumes")).stream()
        .flatMap(volume ->
            Stream.concat(
                Stream.of(volume), ApiFields.list(volume.at("/projected/sources")).stream()))
        .map(PodSetting::source)
        .filter(source -> !source.isEmpty() && !source.equals("ConfigMap/kube-root-ca.crt"));
  }

  private static String source(JsonNode reference) {
    for (Map.Entry<String, JsonNode> field : reference.properties()) {
      String name =
          field.getValue().path("name").asText(field.getValue().path("secretName").asText());
      if (field.getKey().startsWith("configMap") || field.getKey().startsWith("secret")) {
        return (field.getKey().startsWith("secret") ? "Secret/" : "ConfigMap/") + name;
      }
    }
    return "";
  }

  private static Map<String, String> data(Cluster cluster, Workload workload, String source) {
    return cluster
        .find(workload.namespace(), source)
        .<Map<String, String>>map(one -> ApiFields.map(one.at("/data")))
        .orElse(Map.of());
  }

  /** The name of the variable that would hold the port of this host. */
  public String portName() {
    return name.replaceFirst("(?i)_?(HOST(NAME)?|ADDR(ESS)?|SERVER)$", "") + "_PORT";
  }

  public boolean isCommand() {
    return name.equals(COMMAND);
  }

  public Text text() {
    return source.isEmpty() ? Text.literal(name) : Text.of("diagnosis.setting-of", name, source);
  }

  public boolean isVariable() {
    return !container.isEmpty() && !isCommand();
  }
}
