package dev.tasuki.diagnosis.rule.metrics;

import dev.tasuki.catalogue.kubernetes.diagnosis.KeptSeries;
import dev.tasuki.diagnosis.metrics.Rise;
import dev.tasuki.diagnosis.metrics.SeriesExcerpt;
import dev.tasuki.values.message.Text;

/** What users suffer, with the series that shows it. */
public record MeasuredHarm(Text text, KeptSeries series) {
  static MeasuredHarm of(Rise rise) {
    return new MeasuredHarm(rise.text(), SeriesExcerpt.of(rise));
  }
}
