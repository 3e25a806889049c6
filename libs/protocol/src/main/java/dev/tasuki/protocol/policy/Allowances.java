package dev.tasuki.protocol.policy;

import dev.tasuki.configuration.ReadinessSettings;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.Allowance;
import dev.tasuki.configuration.policy.ApiSettings;
import dev.tasuki.configuration.policy.OneOffRule;
import dev.tasuki.configuration.policy.Policy;
import dev.tasuki.configuration.policy.Verb;
import dev.tasuki.configuration.targets.Ring;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.OneOff;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.parts.UnavailableFix;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Authorizes operations on runs, by user, runbook and target. Executing always requires a rule. For
 * commands to a run, see {@link #mayCommand}. Any other verb is open to all authenticated users
 * until a rule names it; then only the rules grant it. An API client has only the rights of its own
 * entry, and rules do not apply to it.
 */
public final class Allowances {
  private final Supplier<List<Allowance>> rules;
  private final Supplier<List<OneOffRule>> oneOff;
  private final Supplier<ApiSettings> api;
  private final Map<String, Ring> rings;
  private final Optional<AllowAdvice> advice;

  /** Under which no client of the API may do anything. */
  public Allowances(List<Allowance> rules) {
    this(rules, ApiSettings.NONE);
  }

  public Allowances(List<Allowance> rules, ApiSettings api) {
    this(() -> rules, List::of, () -> api, Map.of(), Optional.empty());
  }

  /** For members only. */
  public Allowances(Policy policy) {
    this(policy::may, policy::oneOff, () -> ApiSettings.NONE, Map.of(), Optional.empty());
  }

  private Allowances(
      Supplier<List<Allowance>> rules,
      Supplier<List<OneOffRule>> oneOff,
      Supplier<ApiSettings> api,
      Map<String, Ring> rings,
      Optional<AllowAdvice> advice) {
    this.advice = advice;
    this.rings = rings;
    this.rules = rules;
    this.oneOff = oneOff;
    this.api = api;
  }

  /** By the policy and the clients that are in force at each call. */
  public static Allowances of(TasukiConfiguration configuration) {
    return new Allowances(
        () -> configuration.policy().may(),
        () -> configuration.policy().oneOff(),
        configuration::api,
        configuration.rings(),
        Optional.of(new AllowAdvice(configuration)));
  }

  public static boolean isClient(Person person) {
    return person.name().startsWith(ApiSettings.CLIENT);
  }

  /** Whether it is an agent that can start only what a member may start too. */
  public boolean actsForMembers(Person person) {
    return api.get().agent(person.name()).filter(it -> !it.actsFor().isEmpty()).isPresent();
  }

  public boolean isAgent(Person person) {
    return api.get().agent(person.name()).isPresent();
  }

  /** Whether somebody may see a run, or anything about it. Every list and page asks this. */
  public boolean mayView(Person person, String runbook, String target, String environment) {
    return may(person, Verb.VIEW, runbook, target, environment) && mayName(person, target);
  }

  public boolean mayView(Person person, String runbook, Target target) {
    return mayView(person, runbook, target.name(), target.environment());
  }

  /**
   * As {@link #mayView}.
   *
   * @throws RunbookException {@code NOT_ALLOWED}
   */
  public void checkView(Person person, String runbook, String target, String environment) {
    check(person, Verb.VIEW, runbook, target, environment);
    checkTarget(person, target);
  }

  public void checkView(Person person, String runbook, Target target) {
    checkView(person, runbook, target.name(), target.environment());
  }

  /**
   * Keeps a client of the API to its targets.
   *
   * @throws RunbookException {@code NOT_ALLOWED}
   */
  public void checkTarget(Person person, String target) {
    if (!mayName(person, target)) {
      throw outOfScope(person, "targets", target);
    }
  }

  boolean mayName(Person person, String target) {
    return !isClient(person)
        || target.equals(Target.none().name())
        || api.get()
            .client(person.name())
            .filter(client -> client.targets().contains(target))
            .isPresent();
  }

  private static RunbookException outOfScope(Person client, String key, String value) {
    return new RunbookException(
        RunbookError.NOT_ALLOWED, Text.of("client.scope", client.name(), value, key));
  }

  public boolean may(Person person, Verb verb, String runbook, String target, String environment) {
    if (OneOff.is(runbook)) {
      if (oneOffRuleGrants(person, verb, target)) {
        return true;
      }
      // No rule of policy.may lets anybody start one, even if it covers every runbook.
      if (List.of(Verb.DIAGNOSE, Verb.DRY_RUN, Verb.EXECUTE).contains(verb)) {
        return false;
      }
    }
    if (isClient(person)) {
      return api.get()
          .client(person.name())
          .filter(client -> client.runbooks().contains(runbook))
          .filter(client -> verb == Verb.VIEW || client.modes().contains(verb.word()))
          .isPresent();
    }
    if (person.name().equals(ReadinessSettings.REQUESTER)) {
      return verb == Verb.DIAGNOSE || verb == Verb.DRY_RUN;
    }
    return grants(
        person,
        verb,
        rule ->
            (rule.runbooks().isEmpty() || rule.runbooks().contains(runbook))
                && covers(rule, target, environment));
  }

  /** Those who propose or approve one-off runs on a target can see them through. */
  private boolean oneOffRuleGrants(Person person, Verb verb, String target) {
    return oneOff.get().stream()
        .filter(rule -> rule.targets().contains(target))
        .anyMatch(rule ->
            switch (verb) {
              case VIEW -> rule.letsPropose(person) || rule.letsApprove(person);
              case COMMAND ->
                  !isClient(person) && (rule.letsPropose(person) || rule.letsApprove(person));
              case DECIDE -> rule.letsApprove(person);
              case EXECUTE -> rule.letsPropose(person);
              case DIAGNOSE, DRY_RUN, RELOAD -> false;
            });
  }

  public boolean may(Person person, Verb verb, String runbook, Target target) {
    return may(person, verb, runbook, target.name(), target.environment());
  }

  /**
   * Whether somebody may say how a run goes on, stop it, or take its lock. Until a rule names
   * {@code command}, those may who could start it.
   *
   * @param mode of the run; one that is not known counts as {@code execute}
   */
  public boolean mayCommand(
      Person person, String runbook, String target, String environment, String mode) {
    if (isClient(person) || hasRuleFor(Verb.COMMAND)) {
      return may(person, Verb.COMMAND, runbook, target, environment);
    }
    if (OneOff.is(runbook)) {
      return oneOffRuleGrants(person, Verb.COMMAND, target);
    }
    return !person.groups().isEmpty()
        && (may(person, Verb.EXECUTE, runbook, target, environment)
            || may(person, Verb.of(mode).orElse(Verb.EXECUTE), runbook, target, environment));
  }

  /**
   * As {@link #mayCommand}.
   *
   * @throws RunbookException {@code NOT_ALLOWED}
   */
  public void checkCommand(
      Person person, String runbook, String target, String environment, String mode) {
    check(person, Verb.COMMAND, runbook, target, environment);
    if (!mayCommand(person, runbook, target, environment, mode)) {
      throw new RunbookException(
          RunbookError.NOT_ALLOWED,
          mayElsewhereIn(environment, person, Verb.EXECUTE, runbook)
              ? Text.of("policy.other-targets", person.name(), Verb.EXECUTE.word(), runbook, target)
              : Text.of("command.not-allowed", person.name(), runbook, environment));
    }
  }

  /**
   * Refuses whoever may not have the runbooks read again. Until a rule names {@code reload}, those
   * may who may execute some runbook.
   *
   * @throws RunbookException {@code NOT_ALLOWED}
   */
  public void checkReload(Person person) {
    if (isClient(person)) {
      throw new RunbookException(RunbookError.NOT_ALLOWED, Text.of("branch.reload.client"));
    }
    if (!mayAnything(person, hasRuleFor(Verb.RELOAD) ? Verb.RELOAD : Verb.EXECUTE)) {
      String rule = "{ verbs: [reload], who: [\"%s\"] }".formatted(person.name());
      throw new RunbookException(
          RunbookError.NOT_ALLOWED, Text.of("branch.reload.not-allowed", person.name(), rule));
    }
  }

  private boolean hasRuleFor(Verb verb) {
    return rules.get().stream().anyMatch(rule -> rule.verbs().contains(verb.word()));
  }

  /** Whether there is any runbook that the person may do this with, anywhere. */
  public boolean mayAnything(Person person, Verb verb) {
    return !isClient(person) && grants(person, verb, _ -> true);
  }

  /** Whether the person may start any runbook in any mode. */
  public boolean mayStartAnything(Person person) {
    return isClient(person)
        ? api.get().client(person.name()).filter(it -> !it.modes().isEmpty()).isPresent()
        : Stream.of(Verb.DIAGNOSE, Verb.DRY_RUN, Verb.EXECUTE)
            .anyMatch(verb -> mayAnything(person, verb));
  }

  /** The same on one target. */
  public boolean mayAnything(Person person, Verb verb, String target, String environment) {
    return !isClient(person) && grants(person, verb, rule -> covers(rule, target, environment));
  }

  private boolean grants(Person person, Verb verb, Predicate<Allowance> applies) {
    List<Allowance> named =
        rules.get().stream().filter(rule -> rule.verbs().contains(verb.word())).toList();
    return (named.isEmpty() && verb != Verb.EXECUTE)
        || named.stream().filter(applies).anyMatch(rule -> names(rule, person));
  }

  /** A rule covers the run of a ring if it covers every target that the ring can have. */
  private boolean covers(Allowance rule, String target, String environment) {
    Ring ring = rings.get(target);
    if (ring == null || rule.targets().isEmpty()) {
      return rule.covers(target, environment);
    }
    return ring.organization().isEmpty()
        && ring.waves().stream()
            .flatMap(wave -> wave.targets().stream())
            .allMatch(member -> rule.covers(member, environment));
  }

  private static boolean names(Allowance rule, Person person) {
    return rule.who().contains(person.name())
        || rule.who().stream().anyMatch(person.groups()::contains);
  }

  /**
   * As {@link #may}.
   *
   * @throws RunbookException {@code NOT_ALLOWED}
   */
  public void check(Person person, Verb verb, String runbook, String target, String environment) {
    if (!may(person, verb, runbook, target, environment)) {
      if (isClient(person)) {
        throw may(person, Verb.VIEW, runbook, target, environment)
            ? outOfScope(person, "modes", verb.word())
            : outOfScope(person, "runbooks", runbook);
      }
      throw new RunbookException(
          RunbookError.NOT_ALLOWED, refusal(person, verb, runbook, target, environment));
    }
  }

  /** Why no member may execute a runbook on a target; absent if a rule lets one. */
  public Optional<Text> whyNobodyMay(String runbook, Target target) {
    boolean somebodyMay =
        rules.get().stream()
            .flatMap(rule -> rule.who().stream())
            .filter(Allowances::isMemberOrGroup)
            .anyMatch(who -> may(new Person(who, List.of()), Verb.EXECUTE, runbook, target));
    if (somebodyMay) {
      return Optional.empty();
    }
    String owner = target.owner().isEmpty() ? "@GROUP" : target.owner();
    UnaryOperator<Text> sentence = how -> Text.of("policy.nobody", runbook, target.name(), how);
    return advice
        .flatMap(it -> it.of(List.of(owner), runbook, target.name(), sentence))
        .or(() ->
            Optional.of(
                withRule(
                    sentence.apply(Text.of("policy.not-allowed.hint")),
                    owner,
                    runbook,
                    target.name(),
                    target.environment())));
  }

  private Text refusal(
      Person person, Verb verb, String runbook, String target, String environment) {
    String name = person.name();
    boolean advises = verb == Verb.EXECUTE && isMemberOrGroup(name);
    Optional<Text> advised =
        advice
            .filter(_ -> advises)
            .flatMap(it ->
                it.of(
                    person.groups(),
                    runbook,
                    target,
                    how -> Text.of("policy.not-on-target", name, runbook, target, how)));
    if (advised.isPresent()) {
      return advised.get();
    }
    Text reason =
        mayElsewhereIn(environment, person, verb, runbook)
            ? Text.of("policy.other-targets", name, verb.word(), runbook, target)
            : Text.of(
                "policy.not-allowed",
                name,
                verb.word(),
                runbook,
                environment,
                Text.of("policy.not-allowed.hint"));
    return advises ? withRule(reason, name, runbook, target, environment) : reason;
  }

  private Text withRule(
      Text reason, String who, String runbook, String target, String environment) {
    String where =
        target.equals(Target.none().name()) || rings.containsKey(target)
            ? "environments: [" + environment + "]"
            : "targets: [" + target + "]";
    return UnavailableFix.withRemedy(
        reason,
        "{ verbs: [execute], runbooks: [%s], %s, who: [\"%s\"] }".formatted(runbook, where, who));
  }

  /** The names of alerts, schedules and clients have a prefix. */
  private static boolean isMemberOrGroup(String name) {
    return !name.contains(":");
  }

  public void check(Person person, Verb verb, String runbook, Target target) {
    check(person, verb, runbook, target.name(), target.environment());
  }

  private boolean mayElsewhereIn(String environment, Person person, Verb verb, String runbook) {
    return rules.get().stream()
        .flatMap(rule -> rule.targets().stream())
        .anyMatch(other -> may(person, verb, runbook, other, environment));
  }
}
