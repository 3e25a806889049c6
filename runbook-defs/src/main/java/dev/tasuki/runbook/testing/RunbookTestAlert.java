package dev.tasuki.runbook.testing;

import dev.tasuki.runbook.definition.Trigger;
import dev.tasuki.runbook.trigger.AlertFields;
import dev.tasuki.runbook.trigger.AlertPlace;
import dev.tasuki.runbook.trigger.AlertSeverity;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.time.Instant;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An alert that a case asks the triggers of the runbook about; nothing is run.
 *
 * @param source such as {@code alertmanager}
 */
public record RunbookTestAlert(
    String source,
    SortedMap<String, String> labels,
    SortedMap<String, String> annotations,
    AlertSeverity severity,
    AlertPlace place,
    SortedMap<String, Object> detail) {
  private static final String NAME = "alertname";

  public RunbookTestAlert {
    labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
    annotations = Collections.unmodifiableSortedMap(new TreeMap<>(annotations));
    detail = Collections.unmodifiableSortedMap(new TreeMap<>(detail));
  }

  /** Parses a test alert, reporting errors to the reader's problems. */
  public static RunbookTestAlert read(MappingReader reader) {
    SortedMap<String, Object> detail = new TreeMap<>();
    reader
        .entries("detail")
        .forEach(entry -> detail.put(entry.name(), YamlNode.toJson(entry.value())));
    SortedMap<String, String> labels = texts(reader, "labels");
    reader.text("name").ifPresent(name -> labels.put(NAME, name));
    RunbookTestAlert alert =
        new RunbookTestAlert(
            reader.text("source").orElse(Trigger.SERVED),
            labels,
            texts(reader, "annotations"),
            AlertSeverity.of(reader.text("severity").orElse(labels.getOrDefault("severity", ""))),
            new AlertPlace(
                reader.text("account").orElse(""),
                reader.text("region").orElse(""),
                reader.text("cluster").orElse(labels.getOrDefault("cluster", "")),
                reader.texts("resources").stream().map(Scalar::text).toList()),
            detail);
    reader.done();
    return alert;
  }

  /** Labels and annotations are text, however they are written. */
  private static SortedMap<String, String> texts(MappingReader reader, String key) {
    SortedMap<String, String> texts = new TreeMap<>();
    for (Entry entry : reader.entries(key)) {
      if (entry.value() instanceof Scalar scalar) {
        texts.put(entry.name(), scalar.text());
      } else if (!(entry.value() instanceof YamlNode.Nothing)) {
        reader
            .problems()
            .add(
                MappingReader.wrongKind(
                    Text.of("subject.quoted", entry.name()),
                    entry.value(),
                    Text.of("yaml.kind.text")));
      }
    }
    return texts;
  }

  /** As triggers see it. */
  public SortedMap<String, Object> seen(Instant now) {
    SortedMap<String, Object> seen = AlertFields.of(source, labels, annotations, place);
    seen.put("identity", "test");
    seen.put("fingerprint", "test");
    seen.put("startsAt", now.toString());
    seen.put("name", labels.getOrDefault(NAME, ""));
    seen.put("link", "");
    seen.put("severity", severity.word());
    seen.put("detail", detail);
    return seen;
  }
}
