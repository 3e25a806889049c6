package dev.tasuki.activities.systems.ticket;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.activities.systems.github.GithubRepository;
import dev.tasuki.catalogue.systems.CreateTicket;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the tracker of a project or a ticket. Only projects of {@code tasuki.yml} are reached. */
public record Trackers(Systems systems) {
  private static final SystemKind[] KINDS = {
    SystemKind.JIRA_CLOUD, SystemKind.JIRA_DATA_CENTER, SystemKind.GITHUB
  };

  Tracker ofProject(String name, Attempt attempt) {
    return tracker(
        systems.configured().having("", "projects." + name, attempt.call().target(), KINDS), name);
  }

  /**
   * For {@code doctor}: the id of the type that a ticket gets in a project of a Jira.
   *
   * @throws RunbookException if it has no such type, or the ticket's link would lead nowhere
   */
  public String defaultTypeInJira(NamedSystem system, String project) {
    String id = new JiraTracker(systems.client(system), project).typeId(CreateTicket.TASK);
    if (system.required("url").contains("/ex/jira/") && !system.has("site-url")) {
      throw new RunbookException(
          RunbookError.CONFIGURATION_INVALID, Text.of("ticket.site", system.name()));
    }
    return id;
  }

  /** By an id such as {@code OPS-12} or {@code acme/shop#12}. */
  Tracker ofTicket(String id, Attempt attempt) {
    List<Tracker> found =
        systems.configured().serving(attempt.call().target(), KINDS).stream()
            .flatMap(system ->
                system.namesIn("projects").stream()
                    .filter(name -> holds(system, name, id))
                    .limit(1)
                    .map(name -> tracker(system, name)))
            .toList();
    if (found.size() != 1) {
      throw new RunbookException(
          RunbookError.TARGET_UNCONFIGURED, Text.of("ticket.project", found.size(), id));
    }
    return found.getFirst();
  }

  private static boolean holds(NamedSystem system, String name, String id) {
    String project = Pattern.quote(system.required("projects." + name));
    return id.matches(
        system.kind() == SystemKind.GITHUB
            ? "(?i)(" + project + "|" + name + ")#\\d+"
            : "(?i)" + project + "-\\d+");
  }

  private Tracker tracker(NamedSystem system, String name) {
    String project = system.required("projects." + name);
    return system.kind() == SystemKind.GITHUB
        ? new GithubTracker(new GithubRepository(systems.client(system), project), name)
        : new JiraTracker(systems.client(system), project);
  }
}
