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
import java.util.Set;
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
      @Nullable String or,
      @Nullable String per,
      @Nullable String of,
      @Nullable Double scale) {}

  /**
   * Each row once for each set of labels.
   *
   * @throws RunbookException {@code INPUT_INVALID}
   */
  static List<MetricRow> rows(String yaml, boolean shipped) {
    List<MetricRow> all = new ArrayList<>();
    for (Source source : TableFile.parse(yaml, MetricFile.class).sources()) {
      if (source.labels().isEmpty()) {
        throw TableFile.invalid(Text.of("diagnosis.signals-labels", name(source)));
      }
      for (int i = 0; i < source.rows().size(); i++) {
        for (Map<String, String> labels : source.labels()) {
          all.add(row(source, labels, i, shipped));
        }
      }
    }
    if (all.isEmpty()) {
      throw TableFile.invalid(Text.of("diagnosis.rows-none"));
    }
    return all;
  }

  private static MetricRow row(
      Source source, Map<String, String> labels, int index, boolean shipped) {
    Row row = source.rows().get(index);
    Signal signal = row.signal();
    List<Term> terms = new ArrayList<>();
    term(Form.GAUGE, row.gauge()).ifPresent(terms::add);
    term(Form.RATE, row.rate()).ifPresent(terms::add);
    term(Form.HISTOGRAM, row.histogram()).ifPresent(terms::add);
    if (signal == null
        || terms.size() != 1
        || (signal.subject() == Signal.Subject.QUEUE
            && (row.gauge() == null || row.per() != null || row.of() != null))
        || (row.histogram() != null && (row.per() != null || row.of() != null))) {
      throw TableFile.invalid(Text.of("diagnosis.signals-row", index + 1, name(source)));
    }
    MetricRow.Api api = Objects.requireNonNullElse(source.api(), MetricRow.Api.PROMETHEUS);
    MetricLabelNames names = MetricLabelNames.of(labels);
    if (api == MetricRow.Api.PROMETHEUS && !areUsable(labels, names, signal)) {
      throw TableFile.invalid(Text.of("diagnosis.signals-labels", name(source)));
    }
    if (!names.info().isEmpty() && !isOfTargetInfo(labels)) {
      throw TableFile.invalid(Text.of("diagnosis.signals-info", name(source)));
    }
    Term series = terms.getFirst();
    Optional<Term> divisor = term(series.form(), row.per()).or(() -> term(Form.GAUGE, row.of()));
    Optional<MetricSelector> or = term(series.form(), row.or()).map(Term::selector);
    if (or.isPresent()
        && !(or.get().name().equals(series.selector().name())
            && divisor.filter(all -> all.selector().name().equals(or.get().name())).isPresent())) {
      throw TableFile.invalid(Text.of("diagnosis.signals-or", index + 1, name(source)));
    }
    return new MetricRow(
        name(source),
        api,
        Objects.requireNonNullElse(source.resource(), ""),
        names,
        signal,
        new Term(series.form(), series.selector(), or),
        divisor,
        Objects.requireNonNullElse(row.scale(), 1.0),
        shipped);
  }

  /** A join with any other metric could reach the series of other namespaces. */
  private static boolean isOfTargetInfo(Map<String, String> labels) {
    return "target_info".equals(labels.get("info"))
        && labels.keySet().equals(Set.of("namespace", "pod", "info"));
  }

  private static boolean areUsable(
      Map<String, String> labels, MetricLabelNames names, Signal signal) {
    boolean wellFormed =
        MetricLabelNames.KEYS.containsAll(labels.keySet())
            && labels.values().stream()
                .allMatch(name -> LABEL.matcher(String.valueOf(name)).matches());
    if (signal.subject() == Signal.Subject.QUEUE) {
      return wellFormed && !names.queue().isEmpty();
    }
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
    Optional<MetricSelector> selector = MetricSelector.parse(text);
    if (selector.isEmpty()) {
      throw TableFile.invalid(Text.of("diagnosis.signals-selector", ShortText.of(text, 80)));
    }
    return Optional.of(new Term(form, selector.get(), Optional.empty()));
  }

  private static String name(Source source) {
    return ShortText.of(Objects.requireNonNullElse(source.name(), "own"), 40);
  }
}
