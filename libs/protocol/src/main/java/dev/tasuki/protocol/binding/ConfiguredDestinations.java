package dev.tasuki.protocol.binding;

import com.google.common.base.Joiner;
import com.google.common.collect.Maps;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.catalogue.declared.ActionOrigin;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.plugin.PluginSettings;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.start.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Where calls go by today's tasuki.yml. A secret stands for the place where it is kept, and never
 * for its value, so it can be rotated.
 *
 * @param servers gives the address of a cluster's API server, which only a worker knows
 */
public record ConfiguredDestinations(
    TasukiConfiguration configuration, Function<String, Optional<String>> servers)
    implements Destinations {
  private static final String DATABASE = "database";
  private static final String PLUGIN = "plugin";
  private static final String WORKFLOW = "workflow";

  @Override
  public List<BoundPart> namedBy(
      ActionContract<?, ?> contract, Map<String, ?> input, Target target) {
    String action = contract.name();
    List<BoundPart> parts = new ArrayList<>(SystemFamily.namedBy(action, input, target));
    if (ScriptRules.applyTo(action)) {
      parts.addAll(new RunnerParts(configuration.runners()).namedBy(action, input, target));
    }
    if (contract.place() != TargetKind.NONE) {
      parts.addAll(ofTarget(contract.place(), target));
    }
    if (action.startsWith("argocd.") || action.startsWith("gitops.")) {
      Optional.ofNullable(configuration.clusters().get(target.name()))
          .flatMap(cluster -> cluster.argoCd().management())
          .ifPresent(name -> parts.add(BoundPart.named(BoundPart.CLUSTER, name, target.name())));
    }
    if (action.startsWith("sql.")) {
      String name = input.get(DATABASE) instanceof String given ? given : "";
      parts.add(BoundPart.named(DATABASE, name, target.name()));
    }
    DeclaredAction.ofTeam(contract)
        .map(own ->
            own.origin() instanceof ActionOrigin.OwnWorkflow
                ? BoundPart.named(WORKFLOW, action, target.name())
                : BoundPart.named(PLUGIN, own.plugin(), target.name()))
        .ifPresent(parts::add);
    return parts;
  }

  /** A cluster comes with its account, because some of its actions call AWS too. */
  static List<BoundPart> ofTarget(TargetKind kind, Target target) {
    BoundPart account = BoundPart.named(BoundPart.ACCOUNT, target.account(), target.name());
    return kind == TargetKind.CLUSTER
        ? List.of(BoundPart.named(BoundPart.CLUSTER, target.name(), target.name()), account)
        : List.of(account);
  }

  @Override
  public Optional<String> valueOf(BoundPart part) {
    String name = part.name();
    return switch (part.kind()) {
      case BoundPart.CLUSTER -> servers.apply(name);
      case BoundPart.ACCOUNT ->
          Optional.ofNullable(configuration.accounts().get(name))
              .map(ConfiguredDestinations::account);
      case RunnerParts.RUNNER, RunnerParts.SECRET, RunnerParts.HOST ->
          new RunnerParts(configuration.runners()).valueOf(part);
      case DATABASE -> databases(name);
      case PLUGIN -> Optional.of(plugin(configuration.ownActions().settings(name)));
      case WORKFLOW ->
          Optional.ofNullable(configuration.workflows().get(name))
              .map(it -> listed(it.route().approvalFacts()));
      default ->
          new TargetLookup(configuration)
              .find(part.target())
              .or(() -> Optional.of(Target.none()))
              .flatMap(target -> SystemFamily.valueOf(part, configuration.systems(), target));
    };
  }

  private static String account(Account account) {
    Map<String, Object> keys = new TreeMap<>(Map.of("id", account.id()));
    account.endpoint().ifPresent(url -> keys.put("endpoint", url));
    account.change().ifPresent(role -> keys.put("role", role.arn()));
    account.accessKeyId().ifPresent(key -> keys.put("access-key-id", key.text()));
    return listed(keys);
  }

  private Optional<String> databases(String name) {
    return configuration.databases().values().stream()
        .filter(it -> name.isEmpty() || it.name().equals(name))
        .map(it ->
            "%s:%d/%s, change-login: %s"
                .formatted(it.host(), it.port(), it.database(), it.changeLogin().orElse("")))
        .reduce((one, other) -> one + "; " + other);
  }

  private static String plugin(PluginSettings plugin) {
    Map<String, Object> keys =
        new TreeMap<>(Maps.transformValues(plugin.secrets(), SecretReference::text));
    keys.put("settings", plugin.digest().orElse("{}"));
    return listed(keys);
  }

  static String listed(Map<String, ?> keys) {
    return Joiner.on(", ").withKeyValueSeparator(": ").join(keys);
  }
}
