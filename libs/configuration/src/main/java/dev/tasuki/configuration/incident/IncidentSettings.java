package dev.tasuki.configuration.incident;

import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.incidents.rule.IncidentRules;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.VisibleText;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What {@code tasuki.yml} says about incidents and drills.
 *
 * @param drillTargets the clusters and accounts that are marked for drills
 * @param drillOrganisers the group that starts drills, and alone sees their faults
 * @param model words the summary of an incident, if somebody asks for that
 * @param tickets the project, as a system of tickets names it, in which incidents are recorded
 * @param pager the service, as the pager system names it; absent: the routing keys of groups
 * @param channelPrefix what the names of incidents' channels in Slack begin with
 */
public record IncidentSettings(
    IncidentRules rules,
    SortedSet<String> drillTargets,
    Optional<String> drillOrganisers,
    Optional<SummaryModel> model,
    Optional<String> tickets,
    Optional<String> pager,
    String channelPrefix) {
  public static final IncidentSettings DEFAULT =
      new IncidentSettings(
          IncidentRules.DEFAULT,
          new TreeSet<>(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          "inc");

  public IncidentSettings {
    drillTargets = Collections.unmodifiableSortedSet(new TreeSet<>(drillTargets));
  }

  /** The same with the other's rules for each severity. */
  public IncidentSettings withSeveritiesOf(IncidentSettings other) {
    IncidentRules next =
        new IncidentRules(
            other.rules.severities(),
            rules.reporting(),
            rules.csirt(),
            rules.silentCommander(),
            rules.longestCommand());
    return new IncidentSettings(
        next, drillTargets, drillOrganisers, model, tickets, pager, channelPrefix);
  }

  /** Whether a drill may touch the cluster or account of this name. */
  public boolean forDrills(String target) {
    return drillTargets.contains(target);
  }

  /**
   * Refuses any other.
   *
   * @throws RunbookException {@code NOT_ALLOWED}
   */
  public void checkForDrills(String target) {
    if (!forDrills(target)) {
      throw new RunbookException(
          RunbookError.NOT_ALLOWED,
          Text.of("drill.target-not-marked", ShortText.of(VisibleText.of(target), 60)));
    }
  }

  /**
   * A language model behind the chat completions API that OpenAI defined and many servers speak.
   *
   * @param api base URL, without slash at its end
   */
  public record SummaryModel(String api, String name, Optional<SecretReference> token) {}
}
