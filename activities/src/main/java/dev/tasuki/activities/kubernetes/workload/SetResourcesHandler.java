package dev.tasuki.activities.kubernetes.workload;

import dev.tasuki.activities.handler.ActionHandler.Outcome;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.ChangedFields;
import dev.tasuki.activities.kubernetes.object.Effects;
import dev.tasuki.activities.kubernetes.object.FieldHandler;
import dev.tasuki.activities.kubernetes.object.ObjectHandler;
import dev.tasuki.activities.kubernetes.object.ObjectPlace;
import dev.tasuki.activities.kubernetes.object.OneObject;
import dev.tasuki.activities.kubernetes.object.Resumed;
import dev.tasuki.activities.kubernetes.object.Reverts;
import dev.tasuki.activities.kubernetes.read.Listing;
import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.activities.kubernetes.view.PodFields;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.catalogue.kubernetes.Kind;
import dev.tasuki.catalogue.kubernetes.workload.SetResources;
import dev.tasuki.catalogue.kubernetes.workload.SetResources.Input;
import dev.tasuki.catalogue.kubernetes.workload.SetResources.Output;
import dev.tasuki.protocol.activity.LiveLine;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Sets what a container of a workload requests and may use: in its template, or in its pods. */
public record SetResourcesHandler(KubernetesClients clients, InstantSource clock)
    implements ObjectHandler<Input, Output>, FieldHandler<Input, Output> {
  private static final String BEFORE = "before";
  private static final int PODS = 500;
  private static final int SHOWN = 10;

  @Override
  public ChangedFields changes(Input input) {
    List<String> fields = input.inPlace() ? List.of() : List.of("/spec/template/spec/containers");
    return new ChangedFields(place(input), fields, false);
  }

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    Seen seen = see(input, attempt);
    // Noted before the first change: some pods may have what is wanted when it is read again.
    Optional<Map<String, Object>> earlier =
        Optional.of(attempt.lastProgress()).filter(noted -> seen.uid().equals(noted.get("uid")));
    List<Text> effects = new ArrayList<>();
    effects.add(
        seen.toChange().isEmpty()
            ? Text.of("effect.changes-nothing", Text.of("resources.already"))
            : seen.effect());
    effects.addAll(seen.stake());
    effects.addAll(Effects.first(SHOWN, seen.toChange().stream().map(Holder::shown).toList()));
    if (seen.toChange().isEmpty() && earlier.isEmpty()) {
      Output output = output(false, input, seen, seen.before(), seen.version());
      return Prepared.inSteps(
          seen.facts(attempt), () -> effects, () -> judged(input, attempt, output));
    }
    Map<String, Object> noted =
        earlier.orElseGet(() ->
            LiveLine.addTo(
                Map.of("uid", seen.uid(), BEFORE, seen.before().amounts()), seen.effect()));
    return Prepared.awaited(
            seen.facts(attempt),
            effects,
            () -> send(input, seen, noted, attempt),
            output -> judged(input, attempt, output))
        .rehearsedBy(() -> seen.toChange().forEach(Holder::rehearse));
  }

  private Outcome<Output> judged(Input input, Attempt attempt, Output output) {
    if (!input.inPlace()) {
      RolloutTrial.judge(fresh(input, attempt), input.trial(), place(input).shown());
    }
    return new Outcome<>(output, output.changed());
  }

  private FreshPods fresh(Input input, Attempt attempt) {
    return new FreshPods(clients, attempt, clock, new OneObject(clients, attempt, place(input)));
  }

  private ObjectPlace place(Input input) {
    return Workloads.place(contract().name(), input.kind(), input.namespace(), input.name());
  }

  private static Output send(Input input, Seen seen, Map<String, Object> noted, Attempt attempt) {
    attempt.progress(noted);
    String version = seen.version();
    for (Holder one : seen.toChange()) {
      GenericKubernetesResource now =
          one.object().mergeByName(one.read(), one.patch(), one.subresource());
      if (!input.inPlace()) {
        version = now.getMetadata().getResourceVersion();
      }
    }
    return output(
        true, input, seen, new ContainerResources(texts(Tree.map(noted, BEFORE))), version);
  }

  private static Output output(
      boolean changed, Input input, Seen seen, ContainerResources before, String version) {
    return new Output(
        changed,
        input.inPlace(),
        before.amount(ContainerResources.MEMORY_REQUEST),
        before.amount(ContainerResources.MEMORY_LIMIT),
        before.amount(ContainerResources.CPU_REQUEST),
        before.amount(ContainerResources.CPU_LIMIT),
        seen.uid(),
        seen.version(),
        version);
  }

  /**
   * An object that sets the container's resources: the workload's template, or a pod.
   *
   * @param patch the patch that applies the requested resources
   */
  private record Holder(
      String name,
      OneObject object,
      HasMetadata read,
      Map<String, Object> patch,
      String subresource,
      ContainerResources now) {
    void rehearse() {
      var _ = object.rehearseMergeByName(read, patch, subresource);
    }

    Text shown() {
      return Text.of("fact.resources", name, now.shown());
    }
  }

  /**
   * The planned change.
   *
   * @param version the version of the workload
   * @param before the current resources of the template, or of the first pod
   */
  private record Seen(
      String uid,
      String version,
      ContainerResources before,
      List<Holder> toChange,
      List<Text> stake,
      Text effect) {
    /** What has what is wanted is no difference: a lost attempt may have given it. */
    SortedMap<String, Object> facts(Attempt attempt) {
      List<String> holders = toChange.stream().map(holder -> holder.shown().english()).toList();
      SortedMap<String, Object> facts = new TreeMap<>();
      facts.put(SetResources.UID, uid);
      facts.put(
          SetResources.RESOURCES, Resumed.atMost(attempt.call(), SetResources.RESOURCES, holders));
      return facts;
    }
  }

  private Seen see(Input input, Attempt attempt) {
    ContainerResources wanted = ContainerResources.wanted(input);
    ObjectPlace place = place(input);
    OneObject workload = new OneObject(clients, attempt, place);
    GenericKubernetesResource read = workload.getToChange(contract().name());
    String uid = read.getMetadata().getUid();
    String version = read.getMetadata().getResourceVersion();
    SortedMap<String, Object> template = Workloads.template(read);
    ContainerResources ofTemplate =
        ContainerResources.of(template.get("spec"), input.container(), place.shown());
    if (!input.inPlace()) {
      Map<String, Object> patch =
          Map.of("spec", Map.of("template", Map.of("spec", wanted.patch(input.container()))));
      int index =
          Tree.maps(template, "spec", "containers").stream()
              .map(one -> Tree.text(one, "name"))
              .toList()
              .indexOf(input.container());
      List<String> replaced =
          ofTemplate.replacedBy(wanted, "/spec/template/spec/containers/" + index);
      TemplateChange change =
          TemplateChange.of(
              Reverts.marked(patch, read, replaced, attempt),
              read,
              0,
              input.trial(),
              fresh(input, attempt));
      Holder holder = new Holder(place.shown(), workload, read, change.patch(), "", ofTemplate);
      return new Seen(
          uid,
          version,
          ofTemplate,
          ofTemplate.meet(wanted) ? List.of() : List.of(holder),
          ofTemplate.meet(wanted) ? List.of() : change.stake(),
          Workloads.wanted(read) == 1
              ? Text.of(
                  "resources.rollout.one",
                  input.container(),
                  wanted.shown(),
                  place.shown(),
                  Workloads.manner(read))
              : Text.of(
                  "resources.rollout",
                  input.container(),
                  wanted.shown(),
                  Workloads.wanted(read),
                  place.shown(),
                  Workloads.manner(read)));
    }
    List<Holder> pods = pods(input, read, wanted, attempt);
    return new Seen(
        uid,
        version,
        pods.isEmpty() ? ofTemplate : pods.getFirst().now(),
        pods.stream().filter(pod -> !pod.now().meet(wanted)).toList(),
        List.of(),
        Text.of("resources.running", input.container(), wanted.shown(), place.shown()));
  }

  /** Its pods that run, by name. */
  private List<Holder> pods(
      Input input, GenericKubernetesResource workload, ContainerResources wanted, Attempt attempt) {
    return Listing.all(
            clients.reading(attempt.call()).pods().inNamespace(input.namespace()),
            "status.phase=Running",
            Workloads.selector(workload),
            PODS)
        .stream()
        .filter(pod -> !PodFields.terminating(pod))
        .sorted(Comparator.comparing(pod -> pod.getMetadata().getName()))
        .map(pod -> holder(input, pod, wanted, attempt))
        .toList();
  }

  private Holder holder(Input input, Pod pod, ContainerResources wanted, Attempt attempt) {
    ObjectPlace place = ObjectPlace.of(Kind.POD, input.namespace(), pod.getMetadata().getName());
    ContainerResources now =
        ContainerResources.of(Json.tree(pod.getSpec()), input.container(), place.shown());
    // The kubelet reports the new limit, but leaves the pod's cgroup as it was. An undo, which
    // lowers the limit, loses nothing by that.
    if (!now.meet(wanted) && !PodHealth.runs(pod, input.container()) && !lowers(now, wanted)) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID,
          Text.of("resize.not-running", input.container(), pod.getMetadata().getName()));
    }
    return new Holder(
        place.shown(),
        new OneObject(clients, attempt, place),
        pod,
        Map.of("spec", wanted.patch(input.container())),
        "resize",
        now);
  }

  private static boolean lowers(ContainerResources now, ContainerResources wanted) {
    return memoryLimit(wanted) < memoryLimit(now);
  }

  private static double memoryLimit(ContainerResources resources) {
    String limit = resources.amount(ContainerResources.MEMORY_LIMIT);
    return limit.isEmpty() || limit.equals("none")
        ? Double.NaN
        : FlatFields.amount(new Quantity(limit));
  }

  private static SortedMap<String, String> texts(SortedMap<String, Object> tree) {
    SortedMap<String, String> texts = new TreeMap<>();
    tree.forEach((key, value) -> texts.put(key, String.valueOf(value)));
    return texts;
  }
}
