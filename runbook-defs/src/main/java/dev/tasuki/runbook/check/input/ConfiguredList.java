package dev.tasuki.runbook.check.input;

import dev.tasuki.catalogue.aws.RunAutomation;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.targets.Wildcards;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** The lists of tasuki.yml from which an action's input takes a name. */
enum ConfiguredList {
  IMAGES("pods.images", "image", "kubernetes\\.(run-job|debug|netcheck)|helm\\..*|mesh\\.check"),
  COMMANDS("pods.commands", "command", "kubernetes\\.exec"),
  DOCUMENTS("accounts.*.ssm-documents", "document", "aws\\.ssm\\.run-command"),
  AUTOMATIONS("accounts.*.ssm-automations", "document", "aws\\.ssm\\.run-automation"),
  DATABASES("databases", "database", "sql\\.(sessions|end-sessions)"),
  RESOLVERS("probes.resolvers", "resolver", "dns\\.lookup"),
  /** The contract of {@code http.request} checks its system itself. */
  SYSTEMS(
      "systems",
      "system",
      "(alert|alertmanager|prometheus|datadog|pager|mail|phone|service|ticket)\\..*"),
  PROJECTS("systems.*.projects", "project", "(ticket|github|gitlab|codepipeline)\\..*"),
  REPOSITORIES("systems.*.repositories", "repository", "(git|gitops)\\..*"),
  PAGER_SERVICES("systems.*.services", "service", "pager\\.event");

  private final String key;
  private final String input;
  private final String actions;

  ConfiguredList(String key, String input, String actions) {
    this.key = key;
    this.input = input;
    this.actions = actions;
  }

  static List<ConfiguredList> usedBy(String action) {
    return Stream.of(values()).filter(list -> action.matches(list.actions)).toList();
  }

  String key() {
    return key;
  }

  String input() {
    return input;
  }

  /** The target is not known before a run starts, so the names of all targets count. */
  Collection<String> names(TasukiConfiguration configuration) {
    return switch (this) {
      case IMAGES -> configuration.pods().images().keySet();
      case COMMANDS -> configuration.pods().commands().keySet();
      case DOCUMENTS ->
          configuration.accounts().values().stream()
              .flatMap(account -> account.limits().ssmDocuments().stream())
              .distinct()
              .toList();
      case AUTOMATIONS ->
          configuration.accounts().values().stream()
              .flatMap(account -> account.limits().ssmAutomations().stream())
              .distinct()
              .toList();
      case DATABASES -> configuration.databases().keySet();
      case RESOLVERS -> configuration.probes().resolvers().keySet();
      case SYSTEMS -> configuration.systems().byName().keySet();
      case PROJECTS -> ofSystems(configuration, "projects");
      case REPOSITORIES -> ofSystems(configuration, "repositories");
      case PAGER_SERVICES -> ofSystems(configuration, "services");
    };
  }

  boolean has(String name, TasukiConfiguration configuration) {
    return (this == AUTOMATIONS && RunAutomation.isBuiltIn(name))
        || names(configuration).stream().anyMatch(listed -> Wildcards.fits(listed, name));
  }

  private static List<String> ofSystems(TasukiConfiguration configuration, String mapping) {
    return configuration.systems().byName().values().stream()
        .flatMap(system -> system.namesIn(mapping).stream())
        .distinct()
        .toList();
  }
}
