package dev.tasuki.configuration.runner;

import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.Binder.ValueForm;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.configuration.targets.PodWorkReader;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.List;
import java.util.Optional;

/** Reads a runner's {@code job} or {@code pod}. */
final class ClusterRunnerReader {
  private static final ValueForm<String> NAMESPACE =
      PodWorkReader.nameOf(Text.of("noun.namespace"));
  private static final ValueForm<String> NAME = PodWorkReader.nameOf(Text.of("runner.noun.object"));
  private static final ValueForm<String> WORKLOAD =
      ValueForms.matching(
          "(?i:" + String.join("|", RunnerWorkload.KINDS) + ")/[a-z0-9][-a-z0-9.]{0,252}",
          Text.of("runner.noun.workload"),
          Text.of("write.one-of", "deployment/NAME, statefulset/NAME, daemonset/NAME"));

  private static final String LABEL_WORD = "[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?";
  private static final ValueForm<String> LABEL_KEY =
      ValueForms.like("(?:[a-z0-9][-a-z0-9.]{0,252}/)?" + LABEL_WORD, "example.com/role");
  private static final ValueForm<String> LABEL_VALUE = ValueForms.like(LABEL_WORD, "db-client");

  private ClusterRunnerReader() {}

  static RunnerPlace job(Binder in) {
    String namespace = in.required("namespace", NAMESPACE).orElse("");
    boolean template = in.exactlyOne(List.of("image", "template")).equals(Optional.of("template"));
    return new JobRunner(
        namespace,
        template
            ? new JobRunner.FromTemplate(
                workload(namespace, "template", in), in.values("keep", NAME))
            : new JobRunner.FromImage(
                in.value("image", PodWorkReader.PINNED).orElse(""),
                volumes(in),
                in.yaml().whole("run-as-user", 1, Integer.MAX_VALUE),
                in.yaml().whole("fs-group", 1, Integer.MAX_VALUE)),
        in.yaml().whole("cpu-millis", 10, 256_000),
        in.yaml().whole("memory-mib", 16, 1_048_576),
        in.entries("labels", entry -> label(entry, in)));
  }

  static RunnerPlace pod(Binder in) {
    if (in.yaml().list("workloads").isEmpty()) {
      in.refuse(
          "workloads",
          Text.of("value.empty", "workloads"),
          Text.of("write.at-least-one", "[{ namespace: shop, workload: deployment/web }]"));
    }
    return new PodRunner(
        in.list(
            "workloads",
            Text.of("subject.quoted", "workloads"),
            item -> workload(item.required("namespace", NAMESPACE).orElse(""), "workload", item)),
        in.value("state-directory", HostRunnerReader.DIRECTORY));
  }

  private static RunnerWorkload workload(String namespace, String key, Binder in) {
    String[] written = in.required(key, WORKLOAD).orElse("/").split("/", 2);
    List<String> containers = in.values("containers", NAME);
    if (in.yaml().isBlank("containers")
        || (in.has("containers") && in.texts("containers").isEmpty())) {
      in.refuse(
          "containers",
          Text.of("value.empty", "containers"),
          Text.of("write.at-least-one", "[app]"));
    }
    String kind =
        RunnerWorkload.KINDS.stream().filter(written[0]::equalsIgnoreCase).findFirst().orElse("");
    return new RunnerWorkload(namespace, kind, written[1], containers);
  }

  private static Optional<String> label(Entry entry, Binder in) {
    if (entry.value() instanceof Scalar value) {
      return LABEL_KEY.read(entry.key(), in).flatMap(_ -> LABEL_VALUE.read(value, in));
    }
    in.refuse(
        entry.key().place(),
        Text.of("runner.label.no-value", entry.name()),
        Text.of("runner.tag.hint"));
    return Optional.empty();
  }

  private static List<RunnerVolume> volumes(Binder in) {
    return in.list("volumes", Text.of("subject.quoted", "volumes"), ClusterRunnerReader::volume);
  }

  private static RunnerVolume volume(Binder in) {
    String path = in.required("path", HostRunnerReader.DIRECTORY).orElse("");
    String key =
        in.exactlyOne(List.of("claim", "config-map", "secret", "empty-dir")).orElse("claim");
    if (key.equals("empty-dir")) {
      var _ = in.value(key, ValueForms.like("true", "true"));
      return new RunnerVolume(path, RunnerVolume.Type.EMPTY_DIR, "", false);
    }
    String source = in.value(key, NAME).orElse("");
    return switch (key) {
      case "secret" -> new RunnerVolume(path, RunnerVolume.Type.SECRET, source, true);
      case "config-map" -> new RunnerVolume(path, RunnerVolume.Type.CONFIG_MAP, source, true);
      default ->
          new RunnerVolume(
              path,
              RunnerVolume.Type.CLAIM,
              source,
              in.yaml().bool("read-only").orElseGet(() -> in.isBlank("read-only", "true")));
    };
  }
}
