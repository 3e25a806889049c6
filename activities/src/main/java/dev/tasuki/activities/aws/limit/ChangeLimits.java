package dev.tasuki.activities.aws.limit;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.catalogue.aws.RunAutomation;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.configuration.targets.Wildcards;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.TargetClaim;
import dev.tasuki.runbook.iam.RequestText;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Holds each change request against the limits of its account, in a preview and before it is sent.
 */
public final class ChangeLimits {
  private static final int KEPT = 2_000;
  private static final int DIGITS = 16;

  /** A restore sends thousands of requests to one bucket. */
  private static final Duration TAGS_HOLD = Duration.ofSeconds(5);

  private record BucketInUse(Attempt attempt, List<String> bucket) {}

  private final List<Account> protectedAccounts;
  private final TargetCounts counts;

  /** A count never decreases, so a target that was already counted need not be claimed again. */
  private final Cache<TargetClaim, Boolean> counted =
      CacheBuilder.newBuilder().maximumSize(KEPT).build();

  private final Cache<BucketInUse, Boolean> untagged =
      CacheBuilder.newBuilder().maximumSize(KEPT).expireAfterWrite(TAGS_HOLD).build();

  public ChangeLimits(Collection<Account> accounts, TargetCounts counts) {
    this.protectedAccounts =
        accounts.stream().filter(account -> account.limits().protectedAccount()).toList();
    this.counts = counts;
  }

  /** Refuses an account in which nothing is changed, also under another name. */
  public static void checkAccount(Account account, Collection<Account> all) {
    for (Account same : all) {
      if (same.limits().protectedAccount() && same.id().equals(account.id())) {
        throw untouchable(Text.of("limit.protected", same.name()));
      }
    }
    if (!account.changeable()) {
      throw new RunbookException(
          RunbookError.TARGET_UNCONFIGURED, Text.of("account.read-only", account.name()));
    }
  }

  /**
   * Throws unless the change is within all limits; then its targets are counted.
   *
   * @param change with its region
   * @param own gives the ARNs of Tasuki's identities
   */
  public void check(
      Attempt attempt,
      Account account,
      AwsCall change,
      Supplier<List<String>> own,
      AwsCalls reads) {
    NamedTargets named = new NamedTargets(change);
    boolean typed = !attempt.call().input().containsKey("operation");
    boolean wholeBucket = typed && change.service().equals("s3");
    List<String> ofStep = typed ? NamedTargets.ofStep(attempt.call().input()) : List.of();
    // All requests of a typed action have the same targets, so that no count stops it half-way.
    List<String> targets = typed ? orWholeStep(ofStep, attempt.call()) : named.counted();
    List<String> names =
        wholeBucket
            ? named.buckets()
            : Stream.concat(named.names().stream().map(RequestText::value), ofStep.stream())
                .distinct()
                .toList();
    checkSystemsManager(account, change, named);
    if (typed && change.operation().equals("StartAutomationExecution")) {
      named.in("documentname").forEach(document -> checkAutomation(account, change, document));
    }
    names.forEach(name -> checkPlace(account, change, name));
    checkTotal(
        account, change, "targets-per-step", targets.size(), account.limits().targetsPerStep());
    LimitLookups lookups = new LimitLookups(attempt, change, reads);
    new ProtectedPrincipals(account, change, own).check(names, named, lookups);
    ProtectedTags tags = new ProtectedTags(account, change, named, lookups);
    if (wholeBucket) {
      once(untagged, new BucketInUse(attempt, names), () -> tags.check(names));
    } else {
      tags.check(names);
    }
    count(attempt, account, change, targets);
  }

  private static List<String> orWholeStep(List<String> ids, ActionCall call) {
    return ids.isEmpty() ? List.of(digest(call.target().name(), call.input())) : ids;
  }

  private void checkPlace(Account account, AwsCall change, String name) {
    if (name.startsWith("arn:aws") && !name.startsWith("arn:" + account.partition() + ":")) {
      throw untouchable(Text.of("limit.partition", change, account.partition()));
    }
    for (Account other : protectedAccounts) {
      if (name.matches("(?s)((arn:([^:]*:){3})|https?://[^/]+/)?" + other.id() + "([:/].*)?")) {
        throw untouchable(Text.of("limit.account", change, other.name()));
      }
    }
  }

  private static void checkSystemsManager(Account account, AwsCall change, NamedTargets named) {
    if (!change.service().equals("ssm")) {
      return;
    }
    if (RequestText.in(change.params()).stream()
        .flatMap(text -> text.path().stream().takeWhile(name -> !name.equals("parameters")))
        .anyMatch(name -> name.matches("target(s|maps|locations.*)"))) {
      throw untouchable(Text.of("limit.selected", change));
    }
    List<String> documents =
        switch (change.operation()) {
          case "SendCommand" -> named.in("documentname");
          case "CreateAssociation", "CreateAssociationBatch", "UpdateAssociation" ->
              named.in("name");
          default -> List.of();
        };
    for (String document : documents) {
      if (account.limits().ssmDocuments().stream()
          .noneMatch(listed -> Wildcards.fits(listed, document))) {
        throw untouchable(Text.of("limit.document", change, account.name(), document));
      }
    }
  }

  /** Through {@code aws.call} any automation can be started, but only as a dangerous change. */
  private static void checkAutomation(Account account, AwsCall change, String document) {
    if (!RunAutomation.isBuiltIn(document)
        && account.limits().ssmAutomations().stream()
            .noneMatch(listed -> Wildcards.fits(listed, document))) {
      throw untouchable(Text.of("limit.automation", change, account.name(), document));
    }
  }

  private void count(Attempt attempt, Account account, AwsCall change, List<String> targets) {
    ActionCall call = attempt.call();
    TargetClaim claim =
        new TargetClaim(
            attempt.proven().root().orElse(call.run()),
            call.run(),
            digest(call.run().firstRunId(), call.step(), call.input()),
            attempt.proven().aside(),
            targets.stream().map(target -> digest(account.id(), change.region(), target)).toList(),
            account.limits().targetsPerStep(),
            account.limits().targetsPerRun());
    once(
        counted,
        claim,
        () -> {
          TargetClaim.Totals totals = counts.claim(claim);
          checkTotal(account, change, "targets-per-step", totals.ofStep(), claim.perStep());
          checkTotal(account, change, "targets-per-run", totals.ofRun(), claim.perRun());
        });
  }

  private static void checkTotal(
      Account account, AwsCall change, String key, int total, int limit) {
    if (total > limit) {
      throw untouchable(Text.of("limit.targets", change, total, account.name() + "." + key, limit));
    }
  }

  private static <K> void once(Cache<K, Boolean> passed, K key, Runnable check) {
    if (passed.getIfPresent(key) == null) {
      check.run();
      passed.put(key, true);
    }
  }

  private static String digest(Object... parts) {
    String digest = Json.digest(List.of(parts));
    return digest.substring(digest.length() - DIGITS);
  }

  private static RunbookException untouchable(Text message) {
    return new RunbookException(RunbookError.TARGET_UNTOUCHABLE, message);
  }
}
