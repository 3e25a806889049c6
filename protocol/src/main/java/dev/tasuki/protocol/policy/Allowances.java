package dev.tasuki.protocol.policy;

import dev.tasuki.configuration.ReadinessSettings;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.Allowance;
import dev.tasuki.configuration.policy.ApiSettings;
import dev.tasuki.configuration.policy.Verb;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.record.Target;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Authorizes operations on runs, by user, runbook and environment. Executing always requires a
 * rule. For commands to a run, see {@link #mayCommand}. Any other verb is open to all authenticated
 * users until a rule names it; then only the rules grant it. An API client has only the rights of
 * its own entry, and rules do not apply to it.
 */
public final class Allowances {
  private final Supplier<List<Allowance>> rules;
  private final Supplier<ApiSettings> api;

  /** Under which no client of the API may do anything. */
  public Allowances(List<Allowance> rules) {
    this(rules, ApiSettings.NONE);
  }

  public Allowances(List<Allowance> rules, ApiSettings api) {
    this(() -> rules, () -> api);
  }

  private Allowances(Supplier<List<Allowance>> rules, Supplier<ApiSettings> api) {
    this.rules = rules;
    this.api = api;
  }

  /** By the policy and the clients that are in force at each call. */
  public static Allowances of(TasukiConfiguration configuration) {
    return new Allowances(() -> configuration.policy().may(), configuration::api);
  }

  public static boolean isClient(Person person) {
    return person.name().startsWith(ApiSettings.CLIENT);
  }

  public boolean isAgent(Person person) {
    return api.get().agent(person.name()).isPresent();
  }

  /** Whether somebody may see a run, or anything about it. Every list and page asks this. */
  public boolean mayView(Person person, String runbook, String target, String environment) {
    return may(person, Verb.VIEW, runbook, environment) && mayName(person, target);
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
    check(person, Verb.VIEW, runbook, environment);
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

  public boolean may(Person person, Verb verb, String runbook, String environment) {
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
    List<Allowance> named =
        rules.get().stream().filter(rule -> rule.verbs().contains(verb.word())).toList();
    if (named.isEmpty() && verb != Verb.EXECUTE) {
      return true;
    }
    return named.stream()
        .filter(rule -> rule.runbooks().isEmpty() || rule.runbooks().contains(runbook))
        .filter(rule -> rule.environments().isEmpty() || rule.environments().contains(environment))
        .anyMatch(rule -> names(rule, person));
  }

  /**
   * Whether somebody may say how a run goes on, stop it, or take its lock. Until a rule names
   * {@code command}, those may who could start it.
   *
   * @param mode of the run; one that is not known counts as {@code execute}
   */
  public boolean mayCommand(Person person, String runbook, String environment, String mode) {
    if (isClient(person) || hasRuleFor(Verb.COMMAND)) {
      return may(person, Verb.COMMAND, runbook, environment);
    }
    return !person.groups().isEmpty()
        && (may(person, Verb.EXECUTE, runbook, environment)
            || may(person, Verb.of(mode).orElse(Verb.EXECUTE), runbook, environment));
  }

  /**
   * As {@link #mayCommand}.
   *
   * @throws RunbookException {@code NOT_ALLOWED}
   */
  public void checkCommand(Person person, String runbook, String environment, String mode) {
    check(person, Verb.COMMAND, runbook, environment);
    if (!mayCommand(person, runbook, environment, mode)) {
      throw new RunbookException(
          RunbookError.NOT_ALLOWED,
          Text.of("command.not-allowed", person.name(), runbook, environment));
    }
  }

  private boolean hasRuleFor(Verb verb) {
    return rules.get().stream().anyMatch(rule -> rule.verbs().contains(verb.word()));
  }

  /**
   * Whether there is any runbook that the person may do this with.
   *
   * @param environment where; anywhere if absent
   */
  public boolean mayAnything(Person person, Verb verb, Optional<String> environment) {
    if (isClient(person)) {
      return false;
    }
    List<Allowance> named =
        rules.get().stream().filter(rule -> rule.verbs().contains(verb.word())).toList();
    return (named.isEmpty() && verb != Verb.EXECUTE)
        || named.stream()
            .filter(
                rule ->
                    environment.isEmpty()
                        || rule.environments().isEmpty()
                        || rule.environments().contains(environment.get()))
            .anyMatch(rule -> names(rule, person));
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
  public void check(Person person, Verb verb, String runbook, String environment) {
    if (!may(person, verb, runbook, environment)) {
      if (isClient(person)) {
        throw may(person, Verb.VIEW, runbook, environment)
            ? outOfScope(person, "modes", verb.word())
            : outOfScope(person, "runbooks", runbook);
      }
      throw new RunbookException(
          RunbookError.NOT_ALLOWED,
          Text.of(
              "policy.not-allowed",
              person.name(),
              verb.word(),
              runbook,
              environment,
              Text.of("policy.not-allowed.hint")));
    }
  }
}
