package dev.tasuki.diagnosis.metrics;

import dev.tasuki.diagnosis.errors.TableFile;
import dev.tasuki.diagnosis.metrics.MetricRow.Form;
import dev.tasuki.diagnosis.metrics.MetricRow.Term;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** One YAML file of the table, as docs/reference/metrics.md describes it. */
record MetricFile(List<Source> sources) {
  private static final Pattern LABEL = Pattern.compile("[A-Za-z_]\\w{0,62}");

  record Source(
      @Nullable String name,
      MetricRow.@Nullable Api api,
      @Nullable String resource,
      List<Map<String, String>> labels,
      List<Row> rows) {}

  record Row(
      @Nullable Signal signal,
      @Nullable String gauge,
      @Nullable String rate,
      @Nullable String histogram,
      @Nullable String per,
      @Nullable String of,
      @Nullable Double scale) {}

  /**
   * Each row once for each set of labels.
   *
   * @throws RunbookException {@code INPUT_INVALID}
   */
  static List<MetricRow> rows(String yaml) {
    List<MetricRow> all = new ArrayList<>();
    for (Source source : TableFile.parse(yaml, MetricFile.class).sources()) {
      if (source.labels().isEmpty()) {
        throw TableFile.invalid(Text.of("diagnosis.signals-labels", name(source)));
      }
      for (int i = 0; i < source.rows().size(); i++) {
        for (Map<String, String> labels : source.labels()) {
          all.add(row(source, labels, i));
        }
      }
    }
    if (all.isEmpty()) {
      throw TableFile.invalid(Text.of("diagnosis.rows-none"));
    }
    return all;
  }

  private static MetricRow row(Source source, Map<String, String> labels, int index) {
    Row row = source.rows().get(index);
    Signal signal = row.signal();
    List<Term> terms = new ArrayList<>();
    term(Form.GAUGE, row.gauge()).ifPresent(terms::add);
    term(Form.RATE, row.rate()).ifPresent(terms::add);
    term(Form.HISTOGRAM, row.histogram()).ifPresent(terms::add);
    if (signal == null
        || terms.size() != 1
        || (row.histogram() != null && (row.per() != null || row.of() != null))) {
      throw TableFile.invalid(Text.of("diagnosis.signals-row", index + 1, name(source)));
    }
    MetricRow.Api api = Objects.requireNonNullElse(source.api(), MetricRow.Api.PROMETHEUS);
    MetricLabelNames names = MetricLabelNames.of(labels);
    if (api == MetricRow.Api.PROMETHEUS && !areUsable(labels, names, signal)) {
      throw TableFile.invalid(Text.of("diagnosis.signals-labels", name(source)));
    }
    Optional<Term> divisor =
        term(terms.getFirst().form(), row.per()).or(() -> term(Form.GAUGE, row.of()));
    return new MetricRow(
        name(source),
        api,
        Objects.requireNonNullElse(source.resource(), ""),
        names,
        signal,
        terms.getFirst(),
        divisor,
        Objects.requireNonNullElse(row.scale(), 1.0));
  }

  private static boolean areUsable(
      Map<String, String> labels, MetricLabelNames names, Signal signal) {
    boolean wellFormed =
        MetricLabelNames.KEYS.containsAll(labels.keySet())
            && labels.values().stream()
                .allMatch(name -> LABEL.matcher(String.valueOf(name)).matches());
    boolean needsPart =
        signal.subject() == Signal.Subject.CONTAINER || signal.subject() == Signal.Subject.CALLER;
    return wellFormed
        && !names.ofObject(signal).isEmpty()
        && (!needsPart || !names.ofPart(signal).isEmpty())
        && (signal.subject() == Signal.Subject.NODE || !names.namespace().isEmpty());
  }

  private static Optional<Term> term(Form form, @Nullable String text) {
    if (text == null) {
      return Optional.empty();
    }
    return Optional.of(
        new Term(
            form,
            MetricSelector.parse(text)
                .orElseThrow(
                    () ->
                        TableFile.invalid(
                            Text.of("diagnosis.signals-selector", ShortText.of(text, 80))))));
  }

  private static String name(Source source) {
    return ShortText.of(Objects.requireNonNullElse(source.name(), "own"), 40);
  }
}
