package dev.tasuki.diagnosis.rule;

import dev.tasuki.catalogue.kubernetes.diagnosis.Cause;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.catalogue.kubernetes.diagnosis.Fix;
import dev.tasuki.catalogue.kubernetes.diagnosis.KeptSeries;
import dev.tasuki.diagnosis.change.TemplateFields;
import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.errors.KnownError;
import dev.tasuki.diagnosis.metrics.Rise;
import dev.tasuki.diagnosis.metrics.SeriesExcerpt;
import dev.tasuki.diagnosis.metrics.Trend;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A cause as a rule builds it, before it is ranked. */
public final class Suspect {
  private final CauseKind kind;
  private final String namespace;
  private final String object;
  private final Text summary;
  private final List<Text> evidence = new ArrayList<>();
  private final List<Text> ruledOut = new ArrayList<>();
  private final List<KeptSeries> series = new ArrayList<>();
  private final List<Rise> rises = new ArrayList<>();
  private final List<ErrorLine> errors = new ArrayList<>();
  private Optional<RecentChange> change = Optional.empty();
  private Optional<Signs.Start> onset = Optional.empty();
  private boolean rivalled;
  private boolean breaksACall;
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

  /** Quotes an error on which it rests. */
  public Suspect because(Workload logger, ErrorLine line) {
    return restsOn(List.of(line)).because(Phrases.logs(logger, line));
  }

  /** Without these errors, nothing would speak for it. */
  public Suspect restsOn(List<ErrorLine> lines) {
    lines.stream().filter(line -> !errors.contains(line)).forEach(errors::add);
    return this;
  }

  /** It keeps a call from reaching another workload, also if the caller does without the answer. */
  public Suspect breaks(Call call, boolean toAnother) {
    breaksACall = toAnother && kind != CauseKind.CREDENTIALS;
    return restsOn(call.errors());
  }

  boolean breaksACall() {
    return breaksACall;
  }

  /** It explains the failure that began then. */
  public Suspect since(Onset began) {
    onset = Optional.of(new Signs.Start(began.at(), began.seen()));
    return this;
  }

  /** Another change fits as well, so the advice is to compare them. */
  Suspect rivalled(Text advice) {
    rivalled = true;
    return advise(advice);
  }

  /** Adds a rise as evidence, and keeps its series. */
  public Suspect because(Rise rise) {
    series.add(SeriesExcerpt.of(rise));
    rises.add(rise);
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
    return blame(new RecentChange.Released(situation, released, release, fields))
        .fix(ProposedFix.rollBack(released, release));
  }

  Suspect blame(RecentChange blamed) {
    change = Optional.of(blamed);
    return because(blamed.text());
  }

  public Optional<RecentChange> change() {
    return change;
  }

  List<ErrorLine> errors() {
    return List.copyOf(errors);
  }

  /** The beginnings of the failure that its rule has found. */
  List<Signs.Start> starts() {
    return Stream.concat(
            onset.stream(), rises.stream().map(rise -> new Signs.Start(rise.since(), true)))
        .toList();
  }

  boolean isOver() {
    return !rises.isEmpty() && rises.stream().allMatch(Rise::over);
  }

  boolean hasRivals() {
    return rivalled;
  }

  /** It says that a pod crashes or is not Ready, or that work fails, and not why. */
  public boolean isASymptom() {
    boolean ofAPod =
        Set.of(CauseKind.CRASH, CauseKind.LIVENESS_PROBE, CauseKind.READINESS_PROBE).contains(kind)
            && Set.of("", "unhealthy").contains(reason)
            && proposal.action() == Fix.Action.MANUAL;
    return ofAPod || (vague && kind != CauseKind.DEPENDENCY);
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
