package dev.tasuki.starter.slack.dialog;

import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.activity.ChoicesRequest;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.definition.ParameterType;
import dev.tasuki.slack.blockkit.InputElement;
import dev.tasuki.slack.blockkit.InputElement.Option;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortText;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The options of menus that load while a person types. */
record LoadedChoices(RunService service, TasukiConfiguration configuration) {
  private static final Set<ParameterType> CONFIGURED =
      Set.of(
          ParameterType.CLUSTER,
          ParameterType.ACCOUNT,
          ParameterType.PERSON,
          ParameterType.GROUP,
          ParameterType.RUNBOOK);

  /** The language has no type for nodes or namespaces, so they are known by their names. */
  static Optional<String> sourceOf(String name, ParameterType type, boolean onCluster) {
    if (CONFIGURED.contains(type)) {
      return Optional.of(type.word());
    }
    return Stream.of(ChoicesRequest.NODES, ChoicesRequest.NAMESPACES)
        .filter(
            kind -> onCluster && type == ParameterType.NAME && name.matches("(?i).*" + kind + "?"))
        .findFirst();
  }

  SlackReply load(PersonRequest visit) {
    SlackRequest request = visit.request();
    String source = request.name();
    if (source.equals(ChoicesRequest.NODES) || source.equals(ChoicesRequest.NAMESPACES)) {
      StartRequest start = Json.read(request.note(), StartRequest.class);
      return withTyped(
          request,
          start
              .target()
              .flatMap(new TargetLookup(configuration)::find)
              .map(cluster ->
                  service.choices(visit.person(), start.runbook(), cluster, source, typed(request)))
              .orElse(List.of()));
    }
    Collection<String> names =
        source.equals(StartForm.TARGET) ? targets(visit) : configured(source);
    return new SlackReply.Options(
        names.stream()
            .filter(name -> name.contains(typed(request)) && Option.fits(name))
            .limit(InputElement.MOST_OPTIONS)
            .map(Option::of)
            .toList());
  }

  /** Those on which the person may start the form's runbook. */
  private List<String> targets(PersonRequest visit) {
    String id = Json.read(visit.request().note(), StartRequest.class).runbook();
    return service.runbooks().stream()
        .map(CheckedRunbook::definition)
        .filter(runbook -> runbook.id().equals(id))
        .flatMap(runbook -> service.startable(visit.person(), runbook).targets().stream())
        .toList();
  }

  /** What was typed can always be chosen: the cluster may be what is broken. */
  static SlackReply.Options withTyped(SlackRequest request, List<String> names) {
    return new SlackReply.Options(
        Stream.concat(
                names.stream().limit(InputElement.MOST_OPTIONS - 1L), Stream.of(typed(request)))
            .distinct()
            .filter(Option::fits)
            .map(Option::of)
            .toList());
  }

  Collection<String> configured(String kind) {
    return switch (kind) {
      case "cluster" -> configuration.clusters().keySet();
      case "account" -> configuration.accounts().keySet();
      case "person" -> configuration.people().members().keySet();
      case "group" -> configuration.people().groups().keySet();
      case "runbook" ->
          service.runbooks().stream().map(runbook -> runbook.definition().id()).toList();
      default -> List.of();
    };
  }

  private static String typed(SlackRequest request) {
    return ShortText.of(TypedCommand.narrow(request.value()).strip().toLowerCase(Locale.ROOT), 253);
  }
}
