package dev.tasuki.catalogue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Builds an action contract, starting from {@link ActionContract#read} or {@link
 * ActionContract#change}. By default the action targets no cluster or account, has no dry run and
 * needs no permissions.
 */
public final class ContractBuilder<I extends Record, O> {
  private final String name;
  private final Class<I> input;
  private final Class<O> output;
  private String summary = "";
  private TargetKind place = TargetKind.NONE;
  private Risk risk = Risk.IRREVERSIBLE;
  private Repeat repeat = Repeat.ASK;
  private Optional<Timing> timing = Optional.empty();
  private Inverse inverse = new Inverse.Unknown();
  private Fidelity dryRun = Fidelity.NONE;
  private List<Permission> permissions = new ArrayList<>();
  private List<String> approvalFacts = List.of();
  private List<String> manual = List.of();
  private Variants variants = Variants.none();

  ContractBuilder(String name, Class<I> input, Class<O> output) {
    this.name = name;
    this.input = input;
    this.output = output;
  }

  /** Begins with what a contract says, without its variants. */
  ContractBuilder(ActionContract<I, O> contract) {
    this(contract.name(), contract.input(), contract.output());
    summary = contract.summary();
    place = contract.place();
    risk = contract.risk();
    repeat = contract.repeat();
    timing = Optional.of(contract.timing());
    inverse = contract.inverse();
    dryRun = contract.dryRun();
    permissions.addAll(contract.permissions());
    approvalFacts = contract.approvalFacts();
    manual = contract.manual();
  }

  ContractBuilder<I, O> onlyReads() {
    return risk(Risk.READ)
        .repeat(Repeat.SAFE)
        .timing(Timing.ofRead())
        .needsNoUndo("It changes nothing.")
        .approvalRestsOn();
  }

  public ContractBuilder<I, O> summary(String sentence) {
    summary = sentence;
    return this;
  }

  public ContractBuilder<I, O> onCluster() {
    place = TargetKind.CLUSTER;
    return this;
  }

  public ContractBuilder<I, O> onAccount() {
    place = TargetKind.ACCOUNT;
    return this;
  }

  public ContractBuilder<I, O> risk(Risk highest) {
    risk = highest;
    return this;
  }

  public ContractBuilder<I, O> repeat(Repeat afterLostAttempt) {
    repeat = afterLostAttempt;
    return this;
  }

  public ContractBuilder<I, O> timing(Timing times) {
    timing = Optional.of(times);
    return this;
  }

  public ContractBuilder<I, O> inverse(Inverse undo) {
    inverse = undo;
    return this;
  }

  /** Another action takes it back, and is given these inputs of this one. */
  public ContractBuilder<I, O> undoneBy(String action, String... inputs) {
    return inverse(Inverse.ByAction.of(action, inputs));
  }

  public ContractBuilder<I, O> needsNoUndo(String why) {
    return inverse(new Inverse.NotNeeded(why));
  }

  public ContractBuilder<I, O> dryRun(Fidelity proves) {
    dryRun = proves;
    return this;
  }

  /** Replaces the permissions named so far. */
  public ContractBuilder<I, O> permissions(List<Permission> needed) {
    permissions = new ArrayList<>(needed);
    return this;
  }

  /** Adds a permission in a cluster; the core group is {@code ""}. */
  public ContractBuilder<I, O> rbac(String group, String resource, String... verbs) {
    permissions.add(new Permission.Rbac(group, resource, List.of(verbs)));
    return this;
  }

  /** Adds permissions in an AWS account, each as {@code service:Operation}. */
  public ContractBuilder<I, O> iam(String... actions) {
    for (String action : actions) {
      permissions.add(new Permission.Iam(action));
    }
    return this;
  }

  /** Adds what another system of tasuki.yml has to allow. */
  public ContractBuilder<I, O> integration(String what) {
    permissions.add(new Permission.Integration(what));
    return this;
  }

  public ContractBuilder<I, O> approvalRestsOn(String... facts) {
    return approvalRestsOn(List.of(facts));
  }

  public ContractBuilder<I, O> approvalRestsOn(List<String> facts) {
    approvalFacts = facts;
    return this;
  }

  public ContractBuilder<I, O> manual(String... lines) {
    manual = List.of(lines);
    return this;
  }

  public ContractBuilder<I, O> variants(Variants by) {
    variants = by;
    return this;
  }

  /** One constant input decides, and these are all of its values. */
  public ContractBuilder<I, O> variants(String by, List<Variant> all) {
    return variants(Variants.of(by, all));
  }

  public ActionContract<I, O> build() {
    return new ActionContract<>(
        name,
        summary,
        place,
        input,
        output,
        risk,
        repeat,
        timing.orElse(Timing.ofChange(place)),
        inverse,
        dryRun,
        permissions,
        approvalFacts,
        manual,
        variants);
  }
}
