package dev.tasuki.diagnosis.rule;

import dev.tasuki.catalogue.kubernetes.diagnosis.Cause;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.catalogue.kubernetes.diagnosis.KeptSeries;
import dev.tasuki.diagnosis.change.TemplateFields;
import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.errors.KnownError;
import dev.tasuki.diagnosis.metrics.Rise;
import dev.tasuki.diagnosis.metrics.SeriesExcerpt;
import dev.tasuki.diagnosis.metrics.Trend;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A cause as a rule builds it, before it is ranked. */
public final class Suspect {
  private final CauseKind kind;
  private final String namespace;
  private final String object;
  private final Text summary;
  private final List<Text> evidence = new ArrayList<>();
  private final List<Text> ruledOut = new ArrayList<>();
  private final List<KeptSeries> series = new ArrayList<>();
  private Optional<Workload> workload = Optional.empty();
  private String reason = "";
  private String error = "";
  private List<Cause.QuotaLimit> limits = List.of();
  private boolean vague;
  private String pod = "";
  private String container = "";
  private ProposedFix proposal = ProposedFix.manual(Text.EMPTY);

  public Suspect(CauseKind kind, String namespace, String object, Text summary) {
    this.kind = kind;
    this.namespace = namespace;
    this.object = object;
    this.summary = summary;
  }

  public Suspect(CauseKind kind, ApiObject object, Text summary) {
    this(kind, object.namespace(), object.id(), summary);
  }

  /** The workload in which it shows. */
  public Suspect in(Workload affected) {
    workload = Optional.of(affected);
    return this;
  }

  public Suspect at(String failingPod, String failingContainer) {
    pod = failingPod;
    container = failingContainer;
    return this;
  }

  /** The limits of a quota that the missing pods exceed. */
  public Suspect limits(List<Cause.QuotaLimit> exhausted) {
    limits = exhausted.stream().limit(10).toList();
    return this;
  }

  public List<Cause.QuotaLimit> limits() {
    return limits;
  }

  /** Which variant of its kind it is, for programs. */
  public Suspect reason(String word) {
    reason = word;
    return this;
  }

  public String reason() {
    return reason;
  }

  /** Names the row of the error table that it rests on. */
  public Suspect known(KnownError row) {
    error = row.id();
    return this;
  }

  public String error() {
    return error;
  }

  /** It says what fails, and is likely to follow from any other cause that is found. */
  public Suspect vague() {
    vague = true;
    return this;
  }

  public boolean isVague() {
    return vague;
  }

  /** Adds evidence, unless the text is empty or is there already. */
  public Suspect because(Text text) {
    if (!text.isEmpty() && !evidence.contains(text)) {
      evidence.add(text);
    }
    return this;
  }

  /** Adds a rise as evidence, and keeps its series. */
  public Suspect because(Rise rise) {
    series.add(SeriesExcerpt.of(rise));
    return because(rise.text());
  }

  public Suspect because(Trend trend) {
    series.add(SeriesExcerpt.of(trend));
    return because(trend.text());
  }

  public List<KeptSeries> series() {
    return List.copyOf(series);
  }

  public Suspect ruledOut(Text rival) {
    ruledOut.add(rival);
    return this;
  }

  public Suspect fix(ProposedFix fix) {
    proposal = fix;
    return this;
  }

  /** The fix is to follow these instructions. */
  public Suspect advise(Text instructions) {
    return fix(ProposedFix.manual(instructions));
  }

  /** Names the release's part in it, and proposes to roll that back. */
  public Suspect blame(
      Situation situation, Workload released, WorkloadRelease release, TemplateFields fields) {
    return because(Phrases.released(situation, released, release, fields))
        .fix(ProposedFix.rollBack(released, release));
  }

  public CauseKind kind() {
    return kind;
  }

  public String namespace() {
    return namespace;
  }

  public String object() {
    return object;
  }

  public Text summary() {
    return summary;
  }

  public List<Text> evidence() {
    return List.copyOf(evidence);
  }

  public List<Text> rivals() {
    return List.copyOf(ruledOut);
  }

  public Optional<Workload> workload() {
    return workload;
  }

  public String pod() {
    return pod;
  }

  public String container() {
    return container;
  }

  public ProposedFix proposal() {
    return proposal;
  }
}
