package dev.tasuki.runs.standing;

import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * One standing approval, with its grants and its recent uses. Whether it is in force also depends
 * on today's policy.
 *
 * @param suspension why the grants of the previous revision no longer count
 * @param revocation says who has revoked it and why, or which renewal has replaced it
 * @param uses those that are open or still count, and the last ten
 * @param adopted what terms of release 0.6.0 were found to bind at the upgrade
 */
public record StandingApproval(
    Signed<StandingRecord> request,
    int revision,
    List<Signed<GrantRecord>> grants,
    Optional<Text> suspension,
    Optional<Text> revocation,
    List<StandingUse> uses,
    Optional<List<BoundPart>> adopted) {
  private static final int KEPT_USES = 10;

  public StandingApproval {
    grants = List.copyOf(grants);
    uses = List.copyOf(uses);
  }

  static StandingApproval of(Signed<StandingRecord> request) {
    return new StandingApproval(
        request, 1, List.of(), Optional.empty(), Optional.empty(), List.of(), Optional.empty());
  }

  public String id() {
    return request.body().id();
  }

  public StandingTerms terms() {
    return request.body().terms();
  }

  /** Why it has ended for good, if it has. */
  public Optional<Text> whyOver(Instant now) {
    return revocation.or(() ->
        Optional.of(terms().until())
            .filter(until -> !now.isBefore(until))
            .map(until -> Text.of("standing.expired", until)));
  }

  public boolean wasReplaced() {
    return revocation.flatMap(why -> why.argumentOf("standing.replaced", 0)).isPresent();
  }

  /**
   * Where its changes may go, and which files its scripts may call; absent until an upgrade has
   * ended.
   */
  public Optional<List<BoundPart>> bound() {
    return terms().bound().or(() -> adopted);
  }

  public int timesUsed() {
    return uses.isEmpty() ? 0 : uses.getLast().number();
  }

  public Optional<StandingUse> useBy(RootRun run) {
    return uses.stream().filter(use -> use.run().equals(run)).findFirst();
  }

  StandingApproval after(StandingEvent event, Instant now) {
    return switch (event) {
      case StandingEvent.Requested _ -> this;
      case StandingEvent.Decided it when it.decision().body().granted() ->
          granted(it.decision(), now);
      case StandingEvent.Decided it ->
          revoked(
              Text.of(
                  "standing.revoked",
                  it.decision().body().person().name(),
                  it.decision().body().reason()));
      case StandingEvent.RevocationFound _ -> revoked(Text.of("standing.revoked-in-journal"));
      case StandingEvent.Replaced it -> revoked(Text.of("standing.replaced", it.renewal()));
      case StandingEvent.Adopted it ->
          bound().isPresent()
              ? this
              : new StandingApproval(
                  request, revision, grants, suspension, revocation, uses, Optional.of(it.bound()));
      case StandingEvent.Used it -> used(it, now);
      case StandingEvent.Ended it ->
          useBy(it.run())
              .filter(use -> use.runs().equals(it.runs()))
              .map(use -> with(use.endedAs(it.result()), now))
              .orElse(this);
      case StandingEvent.Suspended it ->
          it.revision() == revision && whyOver(now).isEmpty()
              ? new StandingApproval(
                  request,
                  revision + 1,
                  List.of(),
                  Optional.of(it.why()),
                  revocation,
                  uses,
                  adopted)
              : this;
    };
  }

  private StandingApproval revoked(Text why) {
    boolean known =
        revocation.filter(it -> !it.equals(Text.of("standing.revoked-in-journal"))).isPresent();
    return known
        ? this
        : new StandingApproval(
            request, revision, grants, suspension, Optional.of(why), uses, adopted);
  }

  /** A member's later grant replaces the earlier one, whose groups may be out of date. */
  private StandingApproval granted(Signed<GrantRecord> signed, Instant now) {
    GrantRecord grant = signed.body();
    checkNotOver(now);
    if (grant.revision() != revision || !grant.digest().equals(request.body().digest())) {
      throw new RunbookException(RunbookError.QUESTION_CHANGED, Text.of("standing.changed", id()));
    }
    List<Signed<GrantRecord>> all = new ArrayList<>(grants);
    all.removeIf(it -> it.body().person().name().equals(grant.person().name()));
    all.add(signed);
    return new StandingApproval(request, revision, all, suspension, revocation, uses, adopted);
  }

  private StandingApproval used(StandingEvent.Used used, Instant now) {
    checkNotOver(now);
    Optional<StandingUse> earlier = useBy(used.run());
    // Whoever can write to Temporal can send a signed start again for a few minutes.
    boolean startedAgain =
        earlier.isEmpty()
            && uses.stream()
                .anyMatch(use ->
                    counts(use, now) && use.run().workflowId().equals(used.run().workflowId()));
    if (used.revision() != revision
        || startedAgain
        || earlier.filter(use -> use.revision() != revision || !use.open()).isPresent()) {
      throw refused(Text.of("standing.outside.use-over"));
    }
    if (earlier.isEmpty() && isUsedUp(now)) {
      throw refused(Text.of("standing.outside.count", terms().usesPerDay()));
    }
    StandingUse use =
        earlier
            .orElseGet(() ->
                new StandingUse(
                    timesUsed() + 1,
                    revision,
                    used.run(),
                    now,
                    List.of(used.run().workflowId()),
                    List.of(),
                    List.of(),
                    ""))
            .with(used);
    int objects = use.objectCount();
    if (objects > terms().mostObjects()) {
      throw refused(Text.of("standing.outside.objects", objects, terms().mostObjects()));
    }
    return with(use, now);
  }

  /** Whether as many runs as it allows have used it in the 24 hours before that time. */
  public boolean isUsedUp(Instant at) {
    return uses.stream().filter(use -> counts(use, at)).count() >= terms().usesPerDay();
  }

  private static boolean counts(StandingUse use, Instant now) {
    return now.isBefore(use.at().plus(Duration.ofDays(1)));
  }

  private StandingApproval with(StandingUse use, Instant now) {
    List<StandingUse> all = new ArrayList<>(uses);
    all.removeIf(it ->
        it.number() == use.number()
            || !(it.open() || counts(it, now) || it.number() > timesUsed() - KEPT_USES));
    all.add(use);
    all.sort(Comparator.comparingInt(StandingUse::number));
    return new StandingApproval(request, revision, grants, suspension, revocation, all, adopted);
  }

  private void checkNotOver(Instant now) {
    Optional<Text> over = whyOver(now);
    if (over.isPresent()) {
      throw refused(over.get());
    }
  }

  private static RunbookException refused(Text why) {
    return new RunbookException(RunbookError.QUESTION_CLOSED, why);
  }
}
