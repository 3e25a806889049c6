package dev.tasuki.starter.oneoff;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.OneOffRule;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.protocol.api.OneOffRequest;
import dev.tasuki.protocol.oneoff.OneOffBounds;
import dev.tasuki.protocol.oneoff.Proposer;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.OneOff;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.starter.incident.Incidents;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** What the forms of Slack and the console offer a proposer, and what they fill in. */
@Singleton
public final class OneOffForms {
  private final TasukiConfiguration configuration;
  private final Runs runs;
  private final TemporalRuns temporal;
  private final Incidents incidents;

  /** What the proposer's rules allow together. */
  public record Choices(List<String> targets, List<String> runners) {}

  OneOffForms(
      TasukiConfiguration configuration, Runs runs, TemporalRuns temporal, Incidents incidents) {
    this.configuration = configuration;
    this.runs = runs;
    this.temporal = temporal;
    this.incidents = incidents;
  }

  /** The request of a form whose fields are named as in the API. */
  public static OneOffRequest request(String commands, Function<String, Optional<String>> field) {
    return new OneOffRequest(
        field.apply("target"),
        field.apply("reason"),
        Optional.of(commands),
        Optional.empty(),
        field.apply("runner"),
        field.apply("host"),
        field.apply("incident"),
        field.apply("after"),
        field.apply("digest"));
  }

  public boolean isOffered(Person person) {
    return !OneOffBounds.of(configuration).rulesOf(Proposer.of(person)).isEmpty();
  }

  /**
   * The targets and runners to choose from.
   *
   * @throws RunbookException {@code NOT_ALLOWED} if no rule names the person
   */
  public Choices choices(Person person) {
    OneOffBounds bounds = OneOffBounds.of(configuration);
    List<OneOffRule> rules = bounds.rulesOf(Proposer.of(person));
    if (rules.isEmpty()) {
      throw bounds.noRule(Proposer.of(person), "TARGET");
    }
    return new Choices(
        rules.stream().flatMap(rule -> rule.targets().stream()).distinct().toList(),
        rules.stream().flatMap(rule -> rule.runners().keySet().stream()).distinct().toList());
  }

  /**
   * Fills in what a request leaves out from the run that it follows, or else from the last one-off
   * run of its incident. The result holds no secret, so a form may be made of it.
   *
   * @throws RunbookException as {@link #choices}; {@code PARAMETER_INVALID} for a secret
   */
  public OneOffRequest filled(Person person, OneOffRequest given) {
    ProposedText.check(given);
    List<String> targets = choices(person).targets();
    Optional<RunView> earlier =
        given
            .after()
            .or(() ->
                given
                    .incident()
                    .filter(_ -> given.target().isEmpty() || given.reason().isEmpty())
                    .flatMap(incident -> lastOf(person, incident)))
            .map(run -> runs.page(person, runs.find(person, run)).view());
    return new OneOffRequest(
        given
            .target()
            .or(() -> earlier.map(run -> run.target().name()))
            .or(() -> targets.stream().findFirst().filter(_ -> targets.size() == 1)),
        given
            .reason()
            .or(() -> earlier.map(RunView::reasonForExecution).filter(it -> !it.isEmpty())),
        given.commands(),
        given.steps(),
        given.runner(),
        given.host(),
        earlier.flatMap(run -> temporal.known(run.id()).incident()).or(given::incident),
        Optional.empty(),
        Optional.empty());
  }

  private Optional<String> lastOf(Person person, String incident) {
    try {
      return incidents.view(person, incident).runs().reversed().stream()
          .filter(run -> OneOff.is(run.runbook()))
          .map(IncidentRun::id)
          .filter(run -> runs.mayView(person, run))
          .findFirst();
    } catch (RunbookException e) {
      if (e.error() != RunbookError.INCIDENT_UNKNOWN) {
        throw e;
      }
      // A run takes the id of an unknown incident as a label.
      return Optional.empty();
    }
  }
}
