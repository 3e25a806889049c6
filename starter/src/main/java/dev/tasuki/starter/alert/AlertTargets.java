package dev.tasuki.starter.alert;

import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.runbook.trigger.AlertPlace;
import dev.tasuki.runs.start.Target;
import dev.tasuki.starter.alert.source.Alert;
import dev.tasuki.starter.alert.source.ResourceName;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the configured target that an alert names by ARN, account id or EKS name. */
record AlertTargets(TasukiConfiguration configuration) {
  private static final Pattern ACCOUNT_ID = Pattern.compile("\\d{12}");

  /**
   * The configured name; the text itself if nothing fits.
   *
   * @param named what the trigger made of the alert
   * @throws RunbookException {@code PARAMETER_INVALID} if several fit: none is chosen
   */
  String name(TargetKind kind, String named, Alert alert) {
    String text = meant(kind, named, alert);
    List<String> found = fitting(kind, text, alert.place());
    if (found.size() > 1) {
      throw new RunbookException(
          RunbookError.PARAMETER_INVALID,
          Text.of(
              "alerts.several-targets",
              Bounded.line(text, 200),
              Bounded.line(String.join(", ", found), 300)));
    }
    return found.isEmpty() ? text : found.getFirst();
  }

  /** The configured clusters that an alert may be about: its own, else those of its account. */
  List<String> clusters(Alert alert) {
    AlertPlace place = alert.place();
    String named = place.cluster().isEmpty() ? place.account() : place.cluster();
    if (named.isEmpty()) {
      return List.of();
    }
    Account account = place.cluster().isEmpty() ? configuration.accounts().get(named) : null;
    String text = account == null ? meant(TargetKind.CLUSTER, named, alert) : account.id();
    return fitting(TargetKind.CLUSTER, text, place);
  }

  private String meant(TargetKind kind, String named, Alert alert) {
    AlertPlace place = alert.place();
    boolean cluster = kind == TargetKind.CLUSTER;
    String text = named;
    // The cluster that the alert itself names says more than its account or its bare name.
    if (!place.cluster().isEmpty()
        && (named.isEmpty()
            || (cluster && named.equals(place.account()) && ACCOUNT_ID.matcher(named).matches())
            || (cluster && eksName(place.cluster()).filter(named::equals).isPresent()))) {
      text = place.cluster();
    }
    // Alertmanager's label has always been Tasuki's name. Others give that of EKS, in some account.
    if (!text.isEmpty()
        && text.equals(place.cluster())
        && !alert.source().equals("alertmanager")
        && inAnotherAccount(text, place)) {
      text = "arn:aws:eks:%s:%s:cluster/%s".formatted(place.region(), place.account(), text);
    }
    return text;
  }

  private List<String> fitting(TargetKind kind, String text, AlertPlace place) {
    boolean cluster = kind == TargetKind.CLUSTER;
    if ((cluster ? configuration.clusters() : configuration.accounts()).containsKey(text)) {
      return List.of(text);
    }
    return (cluster ? clusters(text, place).map(ClusterSettings::name) : accounts(text, place))
        .distinct()
        .toList();
  }

  private boolean inAnotherAccount(String name, AlertPlace place) {
    return ACCOUNT_ID.matcher(place.account()).matches()
        && new TargetLookup(configuration)
            .find(name)
            .flatMap(Target::id)
            .filter(id -> !id.equals(place.account()))
            .isPresent();
  }

  private Stream<ClusterSettings> clusters(String text, AlertPlace place) {
    Optional<ResourceName> arn = ResourceName.parse(text);
    Optional<String> id = accountId(text);
    if (arn.isPresent() && id.isEmpty()) {
      return Stream.empty();
    }
    Optional<String> name = id.isPresent() ? eksName(text) : Optional.of(text);
    String account = id.orElse(place.account());
    String region =
        arn.map(ResourceName::region).filter(one -> !one.isEmpty()).orElse(place.region());
    TargetLookup lookup = new TargetLookup(configuration);
    return configuration.clusters().values().stream()
        .filter(cluster -> name.stream().allMatch(cluster.eksName().orElse(cluster.name())::equals))
        .filter(cluster ->
            account.isEmpty()
                || account.equals(cluster.account())
                || account.equals(lookup.of(cluster).id().orElse("")))
        .filter(cluster -> region.isEmpty() || region.equals(lookup.of(cluster).region()));
  }

  private Stream<String> accounts(String text, AlertPlace place) {
    Optional<String> id = accountId(text);
    if (id.isEmpty()) {
      ClusterSettings named = configuration.clusters().get(text);
      return (named == null ? clusters(text, place) : Stream.of(named))
          .map(ClusterSettings::account)
          .filter(name -> !name.isEmpty());
    }
    List<Account> all =
        configuration.accounts().values().stream()
            .filter(account -> account.id().equals(id.get()))
            .toList();
    // One account may be configured once for each region.
    List<Account> there =
        all.stream().filter(account -> account.regions().contains(place.region())).toList();
    return (there.isEmpty() ? all : there).stream().map(Account::name);
  }

  private static Optional<String> accountId(String text) {
    return Optional.of(ResourceName.parse(text).map(ResourceName::account).orElse(text))
        .filter(ACCOUNT_ID.asMatchPredicate());
  }

  private static Optional<String> eksName(String text) {
    return ResourceName.parse(text).flatMap(ResourceName::eksCluster);
  }
}
