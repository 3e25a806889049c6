package dev.tasuki.activities.kubernetes.mesh;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.mesh.RouteKind.Backend;
import dev.tasuki.activities.kubernetes.object.ChangedFields;
import dev.tasuki.activities.kubernetes.object.FieldHandler;
import dev.tasuki.activities.kubernetes.object.ObjectHandler;
import dev.tasuki.activities.kubernetes.object.ObjectPlace;
import dev.tasuki.activities.kubernetes.object.OneObject;
import dev.tasuki.activities.kubernetes.view.AnswerLimits;
import dev.tasuki.catalogue.mesh.ShiftRoute;
import dev.tasuki.catalogue.mesh.ShiftRoute.Input;
import dev.tasuki.catalogue.mesh.ShiftRoute.Output;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Sets weights that follow from the input alone, so that a repeat moves nothing twice. */
public record ShiftRouteHandler(KubernetesClients clients)
    implements ObjectHandler<Input, Output>, FieldHandler<Input, Output> {
  @Override
  public ChangedFields changes(Input input) {
    RouteKind kind = kind(input);
    String name = input.route().split("/", 2)[1];
    return ChangedFields.of(
        new ObjectPlace(kind.apiVersion, kind.kind, input.namespace(), name),
        kind == RouteKind.ISTIO ? "/spec/http" : "/spec/rules");
  }

  private static RouteKind kind(Input input) {
    return input.route().startsWith(RouteKind.ISTIO.kind + "/")
        ? RouteKind.ISTIO
        : RouteKind.GATEWAY;
  }

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    RouteKind kind = kind(input);
    OneObject route = new OneObject(clients, attempt, changes(input).place());
    GenericKubernetesResource read = route.getToChange(contract().name());
    List<Backend> backends = kind.backends(read);
    List<Long> wanted = wanted(input, backends);
    Map<String, Object> facts =
        Map.of(
            ShiftRoute.UID, read.getMetadata().getUid(),
            ShiftRoute.DESTINATIONS,
                String.join(", ", backends.stream().map(ShiftRouteHandler::shown).toList()));
    List<Text> effects =
        IntStream.range(0, wanted.size())
            .filter(i -> wanted.get(i) != backends.get(i).weight())
            .mapToObj(i ->
                Text.literal(
                    "%s: %d → %d"
                        .formatted(
                            shown(backends.get(i)), backends.get(i).weight(), wanted.get(i))))
            .toList();
    if (effects.isEmpty()) {
      // A lost attempt may have moved them, and then an undo has to put them back.
      boolean moved = !wanted.equals(input.weights());
      return Prepared.nothing(
          facts, List.of(Text.of("route.unchanged")), new Output(moved, wanted), moved);
    }
    Map<String, Object> patch = kind.patch(read, wanted);
    return Prepared.change(
            facts,
            effects,
            () -> {
              var _ = route.merge(read, patch, "");
              return new Output(true, wanted);
            })
        .rehearsedUnlessDiagnosing(
            attempt.call(),
            () -> {
              var _ = route.rehearseMerge(read, patch, "");
            });
  }

  private static String shown(Backend backend) {
    return "[%d] %s".formatted(backend.rule(), AnswerLimits.ascii(backend.name()));
  }

  private static List<Long> wanted(Input input, List<Backend> backends) {
    List<Long> present = backends.stream().map(Backend::weight).toList();
    if (present.size() != input.weights().size()) {
      throw edited(input, present);
    }
    List<Long> wanted = new ArrayList<>(present);
    boolean paired = false;
    for (int rule : backends.stream().map(Backend::rule).distinct().toList()) {
      int from = index(backends, rule, input.from());
      int to = index(backends, rule, input.to());
      if (from < 0 || to < 0 || from == to) {
        continue;
      }
      long had = input.weights().get(from);
      long both = had + input.weights().get(to);
      if (present.get(from) > had || present.get(from) + present.get(to) != both) {
        throw edited(input, present);
      }
      // If somebody has moved more by hand, no traffic is sent back.
      long left =
          input.percent() == 0
              ? had
              : Math.min(present.get(from), had - had * input.percent() / 100);
      wanted.set(from, left);
      wanted.set(to, both - left);
      paired = true;
    }
    if (!paired) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID,
          Text.of("route.no-pair", input.route(), input.from(), input.to()));
    }
    return wanted;
  }

  private static int index(List<Backend> backends, int rule, String name) {
    return IntStream.range(0, backends.size())
        .filter(i -> backends.get(i).rule() == rule && backends.get(i).name().equals(name))
        .findFirst()
        .orElse(-1);
  }

  private static RunbookException edited(Input input, List<Long> present) {
    return new RunbookException(
        RunbookError.TARGET_INVALID,
        Text.of("route.edited", input.route(), input.weights(), present));
  }
}
