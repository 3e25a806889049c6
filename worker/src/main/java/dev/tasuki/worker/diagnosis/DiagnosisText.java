package dev.tasuki.worker.diagnosis;

import dev.tasuki.catalogue.kubernetes.diagnosis.Cause;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.catalogue.kubernetes.diagnosis.Change;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.catalogue.kubernetes.diagnosis.Offer;
import dev.tasuki.catalogue.kubernetes.diagnosis.Unread;
import dev.tasuki.diagnosis.metrics.Series;
import dev.tasuki.diagnosis.snapshot.Read;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.runs.view.StartCommandLine;
import dev.tasuki.values.message.Text;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A diagnosis for a terminal. Whatever came from the cluster is cleaned of control characters. */
final class DiagnosisText {
  private static final int LISTED = 6;
  private static final int LONGEST = 1_700;

  private final Locale language;
  private final NoMetrics noMetrics;
  private final DateTimeFormatter time;
  private final Snapshot snapshot;
  private final StringBuilder text = new StringBuilder();

  DiagnosisText(Locale language, ZoneId zone, Snapshot snapshot, NoMetrics noMetrics) {
    this.language = language;
    this.noMetrics = noMetrics;
    this.time = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss xxx", Locale.ROOT).withZone(zone);
    this.snapshot = snapshot;
  }

  /**
   * The whole answer.
   *
   * @param source where the snapshot came from, in words
   * @param gone what was asked about does not exist
   */
  String write(Diagnose.Output found, String source, boolean gone) {
    Diagnose.Input asked = snapshot.asked();
    String target = asked.namespace() + (asked.of().isEmpty() ? "" : "/" + asked.of());
    line(0, Text.of("diagnose.head", target, source, time.format(snapshot.at())).in(language));
    line(0, said(found.harm()));
    if (gone) {
      line(0, Text.of("diagnose.gone", asked.of(), asked.namespace()).in(language));
    }
    if (!found.workload().isEmpty()) {
      line(
          0,
          Text.of("diagnose.available", found.workload(), found.available(), found.desired())
              .in(language));
    }
    // The output has always listed a workload that lacks pods, even if no rule knows why.
    List<Cause> causes =
        found.causes().stream()
            .filter(one -> one.kind() != CauseKind.UNAVAILABLE || !one.offer().runbook().isEmpty())
            .toList();
    List<String> leads =
        Stream.concat(
                found.causes().stream().filter(one -> !causes.contains(one)).map(this::asLead),
                found.leads().stream().map(lead -> said(lead.summary())))
            .toList();
    for (int i = 0; i < causes.size(); i++) {
      cause(i + 1, causes.get(i));
    }
    if (found.moreCauses() > 0) {
      text.append('\n');
      line(
          0,
          Text.of(
                  "diagnose.more-causes",
                  found.moreCauses(),
                  few(found.moreObjects(), found.moreCauses()))
              .in(language));
    }
    if (causes.isEmpty()) {
      text.append('\n');
      line(0, Text.of(whyNoCause(found.harmed() || !found.causes().isEmpty())).in(language));
    }
    if (!leads.isEmpty()) {
      text.append('\n');
      list(0, "diagnose.leads", leads);
    }
    text.append('\n');
    list(0, "diagnose.changes", found.changes().stream().map(this::change).toList());
    line(
        0,
        Text.of("diagnose.checked", snapshot.objects().size(), snapshot.logs().size())
            .in(language));
    if (!snapshot.series().isEmpty()) {
      line(
          1,
          Text.of(
                  "diagnose.series",
                  snapshot.series().size(),
                  few(snapshot.series().stream().map(Series::source).distinct().toList()))
              .in(language));
    }
    if (!found.checked().isEmpty()) {
      line(1, Text.of("diagnose.path", few(found.checked())).in(language));
    }
    line(0, Text.of("diagnose.unchecked").in(language));
    unread();
    missingSignals(found.missingSignals());
    line(1, "- " + Text.of("diagnose.unchecked.always").in(language));
    return text.toString();
  }

  private String whyNoCause(boolean fails) {
    if (!snapshot.unread().isEmpty()) {
      return "diagnose.nothing.incomplete";
    }
    return fails ? "diagnose.nothing.harmed" : "diagnose.nothing";
  }

  private String asLead(Cause cause) {
    return Stream.of(List.of(cause.summary()), cause.evidence(), List.of(cause.fix().text()))
        .flatMap(List::stream)
        .map(this::said)
        .collect(Collectors.joining(" "));
  }

  private void cause(int rank, Cause cause) {
    text.append('\n');
    line(0, Text.of("diagnose.cause", rank, said(cause.summary())).in(language));
    if (!cause.namespace().isEmpty() && !cause.namespace().equals(snapshot.asked().namespace())) {
      line(1, Text.of("diagnose.cause.namespace", cause.namespace()).in(language));
    }
    if (!cause.related()) {
      line(1, Text.of("diagnose.cause.unrelated").in(language));
    }
    list(1, "diagnose.evidence", said(cause.evidence()));
    if (!said(cause.basis()).isEmpty()) {
      line(1, Text.of("diagnose.basis", said(cause.basis())).in(language));
    }
    list(
        1,
        "diagnose.symptoms",
        said(cause.symptoms().stream().filter(one -> !cause.evidence().contains(one)).toList()));
    list(1, "diagnose.ruled-out", said(cause.ruledOut()));
    line(1, labelled(said(cause.fix().text())));
    line(1, runbook(cause.offer()).in(language));
    if (!said(cause.offer().note()).isEmpty()) {
      line(2, said(cause.offer().note()));
    }
  }

  /** The runbook and its parameters, as {@code tasuki start} takes them. */
  static Text runbook(Offer offer) {
    if (offer.runbook().isEmpty()) {
      return Text.of("offer.none");
    }
    StringBuilder words = new StringBuilder(offer.runbook());
    offer
        .parameters()
        .forEach((name, value) ->
            words.append(" -p ").append(StartCommandLine.quoted(name + "=" + value)));
    return Text.of("offer.runbook", words.toString());
  }

  /** Most Japanese fixes bring their label with them, since they also stand within paragraphs. */
  private String labelled(String fix) {
    return fix.startsWith(Text.of("diagnose.fix", "").in(language))
        ? fix
        : Text.of("diagnose.fix", fix).in(language);
  }

  private String change(Change change) {
    String what =
        change.field().isEmpty()
            ? Text.of("diagnose.change.created").in(language)
            : change.before().equals(change.after())
                ? fields(change)
                : "%s: %s -> %s"
                    .formatted(change.field(), value(change.before()), value(change.after()));
    return "%s  %s  %s%s"
        .formatted(
            time.format(change.at()),
            near(change.namespace() + "/" + change.object()),
            what,
            change.by().isEmpty() ? "" : " (" + change.by() + ")");
  }

  private String fields(Change change) {
    return change.isOfUnknownFields()
        ? Text.of("diagnose.change.written").in(language)
        : change.field();
  }

  private String value(String value) {
    return value.isEmpty() ? Text.of("diagnose.change.no-value").in(language) : value;
  }

  private void missingSignals(List<String> signals) {
    if (snapshot.series().isEmpty()) {
      line(
          1,
          "- "
              + noMetrics
                  .because(snapshot.unchecked().stream().anyMatch(Read.Metrics::isOf))
                  .in(language));
    } else if (!signals.isEmpty()) {
      line(1, "- " + Text.of("diagnose.metrics.missing", String.join(", ", signals)).in(language));
    }
  }

  private void unread() {
    for (Unread.Why why : Unread.Why.values()) {
      List<Unread> these =
          Stream.concat(snapshot.unread().stream(), snapshot.unchecked().stream())
              .filter(one -> one.why() == why)
              .toList();
      if (!these.isEmpty()) {
        String key = "diagnose.unread." + why.name().toLowerCase(Locale.ROOT);
        line(1, "- " + Text.of(key, few(these.stream().map(Unread::what).toList())).in(language));
        // The reasons about metrics say what to do, so another failed read must not hide them.
        Stream.concat(Stream.of(these.getFirst()), these.stream().filter(Read.Metrics::isOf))
            .map(Unread::message)
            .filter(message -> !message.isEmpty())
            .distinct()
            .limit(LISTED)
            .forEach(message -> line(2, message));
      }
    }
  }

  private String few(List<String> keys) {
    return few(keys, keys.size());
  }

  private String few(List<String> keys, long all) {
    String first = keys.stream().limit(LISTED).map(this::near).collect(Collectors.joining(", "));
    return all > LISTED ? first + " " + Text.of("diagnose.more", all - LISTED).in(language) : first;
  }

  /** Without the namespace that was asked about. */
  private String near(String key) {
    String home = snapshot.asked().namespace() + "/";
    return key.startsWith(home) ? key.substring(home.length()) : key.replaceFirst("^/", "");
  }

  private void list(int depth, String heading, List<String> items) {
    if (!items.isEmpty()) {
      line(depth, Text.of(heading).in(language));
      items.stream().limit(LISTED).forEach(item -> line(depth + 1, "- " + item));
      if (items.size() > LISTED) {
        line(depth + 1, Text.of("diagnose.more", items.size() - LISTED).in(language));
      }
    }
  }

  private List<String> said(List<Text> wordings) {
    return wordings.stream().map(this::said).toList();
  }

  private String said(Text wording) {
    return wording.in(language);
  }

  private void line(int depth, String line) {
    text.repeat("  ", depth).append(TerminalText.line(line, LONGEST)).append('\n');
  }
}
