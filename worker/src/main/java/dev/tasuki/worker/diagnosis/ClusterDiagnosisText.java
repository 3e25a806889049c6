package dev.tasuki.worker.diagnosis;

import dev.tasuki.activities.diagnosis.ClusterSurvey;
import dev.tasuki.catalogue.kubernetes.diagnosis.Bilingual;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.catalogue.kubernetes.diagnosis.Unread;
import dev.tasuki.diagnosis.metrics.Signal;
import dev.tasuki.diagnosis.snapshot.Read;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.message.Messages;
import java.util.List;
import java.util.Locale;

/** What is broken in a whole cluster, for a terminal. */
final class ClusterDiagnosisText {
  private static final int LISTED = 6;
  private static final int LONGEST = 600;

  private final Messages texts;
  private final StringBuilder text = new StringBuilder();

  ClusterDiagnosisText(Messages texts) {
    this.texts = texts;
  }

  String write(ClusterDiagnosis found, String source) {
    line(0, texts.text("all.head", source));
    if (!found.nodesNotReady().isEmpty()) {
      paragraph(texts.text("all.nodes", few(found.nodesNotReady())));
    }
    found.namespaces().stream()
        .filter(ClusterDiagnosis.OfNamespace::isBroken)
        .forEach(this::broken);
    for (ClusterSurvey.NamespaceState one : found.skipped()) {
      if (!one.lackingPods().isEmpty()) {
        paragraph(texts.text("all.lacking", one.name(), few(one.lackingPods())));
      }
    }
    paragraph(texts.text(found.isBroken() ? "all.next" : "nothing"));
    List<String> withLeads =
        found.namespaces().stream()
            .filter(one -> !one.isBroken() && !one.diagnosis().leads().isEmpty())
            .map(ClusterDiagnosis.OfNamespace::namespace)
            .toList();
    if (!withLeads.isEmpty()) {
      line(0, texts.text("all.leads", few(withLeads)));
    }
    line(
        0,
        texts.text(
            "all.checked",
            found.namespaces().size(),
            found.namespaces().size() + found.skipped().size()));
    line(0, texts.text("unchecked"));
    if (!found.skipped().isEmpty()) {
      line(
          1,
          "- "
              + texts.text(
                  "all.skipped",
                  few(found.skipped().stream().map(ClusterSurvey.NamespaceState::name).toList())));
    }
    if (!found.unread().isEmpty()) {
      line(1, "- " + texts.text("unread.failed", few(found.unread())));
    }
    List<Unread> unchecked =
        found.namespaces().stream()
            .flatMap(one -> one.diagnosis().unchecked().stream())
            .filter(Read.Metrics::isOf)
            .toList();
    for (Unread.Why why : Unread.Why.values()) {
      List<Unread> these = unchecked.stream().filter(one -> one.why() == why).toList();
      if (!these.isEmpty()) {
        String key = "unread." + why.name().toLowerCase(Locale.ROOT);
        line(1, "- " + texts.text(key, few(these.stream().map(Unread::what).distinct().toList())));
        these.stream()
            .map(Unread::message)
            .filter(message -> !message.isEmpty())
            .findFirst()
            .ifPresent(message -> line(2, message));
      }
    }
    if (found.namespaces().stream()
        .allMatch(one -> one.diagnosis().missingSignals().contains(Signal.CPU.word()))) {
      line(1, "- " + texts.text("metrics.none"));
    }
    line(1, "- " + texts.text("unchecked.always"));
    return text.toString();
  }

  private void broken(ClusterDiagnosis.OfNamespace one) {
    Diagnose.Output found = one.diagnosis();
    paragraph(one.namespace() + (found.harmed() ? ": " + said(found.harm()) : ":"));
    found.causes().forEach(cause -> line(1, "- " + said(cause.summary())));
    if (found.moreCauses() > 0) {
      line(1, texts.text("more", found.moreCauses()));
    }
    if (found.causes().isEmpty()) {
      line(1, texts.text("nothing.harmed"));
    }
  }

  private String few(List<String> names) {
    String first = String.join(", ", names.subList(0, Math.min(LISTED, names.size())));
    return names.size() > LISTED ? first + " " + texts.text("more", names.size() - LISTED) : first;
  }

  private String said(Bilingual wording) {
    return texts.language().equals(Locale.JAPANESE) ? wording.ja() : wording.en();
  }

  private void paragraph(String line) {
    text.append('\n');
    line(0, line);
  }

  private void line(int depth, String line) {
    text.repeat("  ", depth).append(TerminalText.line(line, LONGEST)).append('\n');
  }
}
