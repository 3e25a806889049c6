package dev.tasuki.configuration.targets;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The limits that apply to every runbook in an account.
 *
 * @param protectedAccount whether all changes to the account are forbidden
 * @param protectedTags the tags of protected resources, as key → value, where {@code *} matches any
 *     text
 * @param breakGlass name patterns of the break-glass roles, users and groups, which are protected
 * @param ssmDocuments name patterns of the documents that may be run on instances
 * @param ssmAutomations name patterns of the documents that {@code aws.ssm.run-automation} may run
 * @param secrets the secret references that parameters of {@code aws.call} may use
 * @param buckets the buckets to whose objects the generated policies are limited; empty for all
 * @param principals the roles and users that those policies let Tasuki change; empty for all
 */
public record AccountLimits(
    int targetsPerStep,
    int targetsPerRun,
    boolean protectedAccount,
    SortedMap<String, String> protectedTags,
    List<String> breakGlass,
    List<String> ssmDocuments,
    List<String> ssmAutomations,
    List<String> secrets,
    List<String> buckets,
    List<String> principals) {
  public static final AccountLimits DEFAULT =
      new AccountLimits(
          50,
          200,
          false,
          new TreeMap<>(),
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          List.of());

  public AccountLimits {
    protectedTags = Collections.unmodifiableSortedMap(new TreeMap<>(protectedTags));
    breakGlass = List.copyOf(breakGlass);
    ssmDocuments = List.copyOf(ssmDocuments);
    ssmAutomations = List.copyOf(ssmAutomations);
    secrets = List.copyOf(secrets);
    buckets = List.copyOf(buckets);
    principals = List.copyOf(principals);
  }
}
