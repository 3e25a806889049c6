package dev.tasuki.worker.diagnosis;

import dev.tasuki.activities.diagnosis.ClusterSurvey;
import dev.tasuki.catalogue.kubernetes.diagnosis.Cause;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.catalogue.kubernetes.diagnosis.Unread;
import dev.tasuki.diagnosis.metrics.Signal;
import dev.tasuki.diagnosis.snapshot.Read;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;

/** What is broken in a whole cluster, for a terminal. */
final class ClusterDiagnosisText {
  private static final int LISTED = 6;
  private static final int LONGEST = 600;

  private final Locale language;
  private final NoMetrics noMetrics;
  private final StringBuilder text = new StringBuilder();

  ClusterDiagnosisText(Locale language, NoMetrics noMetrics) {
    this.language = language;
    this.noMetrics = noMetrics;
  }

  String write(ClusterDiagnosis found, String source) {
    line(0, Text.of("diagnose.all.head", source).in(language));
    if (!found.nodesNotReady().isEmpty()) {
      paragraph(Text.of("diagnose.all.nodes", few(found.nodesNotReady())).in(language));
    }
    found.namespaces().stream()
        .filter(ClusterDiagnosis.OfNamespace::isBroken)
        .forEach(this::broken);
    for (ClusterSurvey.NamespaceState one : found.skipped()) {
      if (!one.lackingPods().isEmpty()) {
        paragraph(Text.of("diagnose.all.lacking", one.name(), few(one.lackingPods())).in(language));
      }
    }
    paragraph(Text.of(found.isBroken() ? "diagnose.all.next" : "diagnose.nothing").in(language));
    List<String> withLeads =
        found.namespaces().stream()
            .filter(one -> !one.isBroken() && !one.diagnosis().leads().isEmpty())
            .map(ClusterDiagnosis.OfNamespace::namespace)
            .toList();
    if (!withLeads.isEmpty()) {
      line(0, Text.of("diagnose.all.leads", few(withLeads)).in(language));
    }
    line(
        0,
        Text.of(
                "diagnose.all.checked",
                found.namespaces().size(),
                found.namespaces().size() + found.skipped().size())
            .in(language));
    line(0, Text.of("diagnose.unchecked").in(language));
    if (!found.skipped().isEmpty()) {
      line(
          1,
          "- "
              + Text.of(
                      "diagnose.all.skipped",
                      few(
                          found.skipped().stream()
                              .map(ClusterSurvey.NamespaceState::name)
                              .toList()))
                  .in(language));
    }
    if (!found.unread().isEmpty()) {
      line(1, "- " + Text.of("diagnose.unread.failed", few(found.unread())).in(language));
    }
    List<Unread> unchecked =
        found.namespaces().stream()
            .flatMap(one -> one.diagnosis().unchecked().stream())
            .filter(Read.Metrics::isOf)
            .toList();
    for (Unread.Why why : Unread.Why.values()) {
      List<Unread> these = unchecked.stream().filter(one -> one.why() == why).toList();
      if (!these.isEmpty()) {
        String key = "diagnose.unread." + why.name().toLowerCase(Locale.ROOT);
        line(
            1,
            "- "
                + Text.of(key, few(these.stream().map(Unread::what).distinct().toList()))
                    .in(language));
        these.stream()
            .map(Unread::message)
            .filter(message -> !message.isEmpty())
            .findFirst()
            .ifPresent(message -> line(2, message));
      }
    }
    if (found.namespaces().stream()
        .allMatch(one ->
            one.diagnosis()
                .missingSignals()
                .containsAll(
                    List.of(Signal.CPU.word(), Signal.LATENCY.word(), Signal.BACKLOG.word())))) {
      line(1, "- " + noMetrics.because(!unchecked.isEmpty()).in(language));
    }
    line(1, "- " + Text.of("diagnose.unchecked.always").in(language));
    return text.toString();
  }

  private void broken(ClusterDiagnosis.OfNamespace one) {
    Diagnose.Output found = one.diagnosis();
    paragraph(one.namespace() + (found.harmed() ? ": " + found.harm().in(language) : ":"));
    for (Cause cause : found.causes()) {
      line(1, "- " + cause.summary().in(language));
      if (!cause.offer().runbook().isEmpty()) {
        line(2, DiagnosisText.runbook(cause.offer()).in(language));
      }
    }
    if (found.moreCauses() > 0) {
      line(1, Text.of("diagnose.more", found.moreCauses()).in(language));
    }
    if (found.causes().isEmpty()) {
      line(1, Text.of("diagnose.nothing.harmed").in(language));
    }
  }

  private String few(List<String> names) {
    String first = String.join(", ", names.subList(0, Math.min(LISTED, names.size())));
    return names.size() > LISTED
        ? first + " " + Text.of("diagnose.more", names.size() - LISTED).in(language)
        : first;
  }

  private void paragraph(String line) {
    text.append('\n');
    line(0, line);
  }

  private void line(int depth, String line) {
    text.repeat("  ", depth).append(TerminalText.line(line, LONGEST)).append('\n');
  }
}
