package dev.tasuki.configuration.customise;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.catalogue.kubernetes.fixes.FixPlaceholders;
import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads {@code fixes}. */
public final class FixSettingsReader {
  private static final int MOST_PARAMETERS = 20;

  private FixSettingsReader() {}

  public static List<FixSetting> fixes(Binder in) {
    return in.list(FixSetting.KEY, Text.of("fixes.row"), FixSettingsReader::row).stream()
        .flatMap(Optional::stream)
        .toList();
  }

  private static Optional<FixSetting> row(Binder in) {
    List<CauseKind> causes = in.requiredValues("causes", FixSettingsReader::cause);
    List<String> namespaces =
        in.values(
            "namespaces",
            ValueForms.matching(
                "[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?",
                Text.of("fixes.namespace"),
                Text.of("write.example", "shop")));
    for (String key : List.of("causes", "namespaces")) {
      in.refuseEmpty(key, Text.of("fixes.empty", key), Text.of("fixes.empty.hint"));
    }
    SortedMap<String, Scalar> with = in.section("with", FixSettingsReader::parameters);
    if (with.size() > MOST_PARAMETERS) {
      in.refuse("with", Text.of("fixes.too-many", MOST_PARAMETERS), Text.of("fixes.too-many.hint"));
    }
    return in.required("runbook", FixSettingsReader::runbook)
        .map(id -> new FixSetting(causes, namespaces, id, with));
  }

  private static Optional<Scalar> runbook(Scalar id, Binder in) {
    return id.text().matches("[a-z][-a-z0-9]{0,62}")
        ? Optional.of(id)
        : in.isNo(id, Text.of("fixes.runbook-id"), Text.of("write.example", "heap-dump"));
  }

  private static Optional<CauseKind> cause(Scalar word, Binder in) {
    SortedMap<String, CauseKind> kinds = new TreeMap<>();
    for (CauseKind kind : CauseKind.values()) {
      kinds.put(Json.convert(kind, String.class), kind);
    }
    if (kinds.containsKey(word.text())) {
      return Optional.of(kinds.get(word.text()));
    }
    return in.isNo(
        word,
        Text.of("fixes.cause"),
        NearestName.of(word.text(), kinds.keySet())
            .map(NearestName::proposal)
            .orElse(Text.of("fixes.cause.hint")));
  }

  private static SortedMap<String, Scalar> parameters(Binder in) {
    SortedMap<String, Scalar> values = new TreeMap<>();
    in.yaml()
        .unread()
        .forEach(entry ->
            in.required(entry.name(), FixSettingsReader::template)
                .ifPresent(value -> values.put(entry.name(), value)));
    return values;
  }

  private static Optional<Scalar> template(Scalar value, Binder in) {
    if (!FixPlaceholders.NAMES.containsAll(FixPlaceholders.in(value.text()))
        || value.text().lastIndexOf("${") > value.text().lastIndexOf('}')) {
      in.refuse(
          value.place(),
          Text.of("fixes.placeholder", value.text()),
          Text.of("fixes.placeholder.hint", String.join(", ", FixPlaceholders.NAMES)));
    }
    return Optional.of(value);
  }
}
