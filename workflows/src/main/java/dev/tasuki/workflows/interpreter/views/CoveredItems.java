package dev.tasuki.workflows.interpreter.views;

import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runs.signed.Rerun;
import dev.tasuki.runs.view.asked.HostingWarning;
import dev.tasuki.runs.view.loop.CoveredLoop;
import dev.tasuki.runs.view.loop.ItemState;
import dev.tasuki.runs.view.parts.CoveredStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.LoopItems;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The items of one loop that an approval request covers, grouped by what would be done to them. */
final class CoveredItems {
  /** Up to this many items, each that differs is shown. */
  private static final int ALL_SHOWN = 20;

  private static final int MOST_GROUPS = 4;
  private static final int LONGEST_COMPARED = 256;

  /** The name of a value that sets an item apart if its change can interrupt Tasuki. */
  private static final String HOSTS = "can interrupt";

  final Node loop;
  private final Run run;
  private final ItemNames names;

  /** What approvers are shown of each item, by the step and the name of the value. */
  private final Map<Node, SortedMap<String, String>> values = new LinkedHashMap<>();

  private final List<List<Node>> groups = new ArrayList<>();

  /** The values that all items have alike. One of them may still mention an item's name. */
  private final SortedMap<String, String> constants = new TreeMap<>();

  private CoveredItems(Run run, Node loop) {
    this.run = run;
    this.loop = loop;
    this.names = new ItemNames(run.step(loop).loop);
  }

  /** One for each loop inside the gate, the outer ones first. */
  static List<CoveredItems> of(Run run, OpenApproval request) {
    Node gate = run.tree.node(request.gate());
    Map<Node, CoveredItems> loops = new LinkedHashMap<>();
    BiConsumer<String, Map<String, Object>> add =
        (path, shown) -> {
          for (Node around : run.tree.nearest(path).outwards().reversed()) {
            if (around.item() && around.around().orElseThrow().inside(gate)) {
              loops
                  .computeIfAbsent(around.around().get(), it -> new CoveredItems(run, it))
                  .add(around, path, shown);
            }
          }
        };
    request.steps().forEach(step -> add.accept(step.path(), shown(step)));
    request.asides().forEach(aside -> add.accept(aside.path(), aside.input()));
    loops.values().forEach(CoveredItems::group);
    return List.copyOf(loops.values());
  }

  /** Facts such as an object's uid differ for every item. Those of a script say where it runs. */
  private static Map<String, Object> shown(CoveredStep step) {
    Map<String, Object> shown = new TreeMap<>(step.input());
    if (ScriptRules.applyTo(step.action())) {
      step.facts().forEach(shown::putIfAbsent);
    } else {
      shown.put("effects", String.join("; ", Text.inEnglish(HostingWarning.otherEffects(step))));
    }
    if (HostingWarning.isIn(step)) {
      shown.put(HOSTS, "Tasuki");
    }
    return shown;
  }

  private void add(Node item, String path, Map<String, Object> shown) {
    SortedMap<String, String> own = values.computeIfAbsent(item, _ -> new TreeMap<>());
    String step = path.substring(item.path.length() + 1);
    shown.forEach((name, value) -> {
      if (value instanceof Map<?, ?> parts) {
        parts.forEach((part, one) -> own.put(step + "/" + name + " " + part, written(one)));
      } else {
        own.put(step + " " + name, written(value));
      }
    });
  }

  private static String written(Object value) {
    return value instanceof String text ? text : Json.write(value);
  }

  private void group() {
    values.values().stream().findFirst().ifPresent(first -> constants.putAll(first));
    values
        .values()
        .forEach(own ->
            constants.entrySet().removeIf(it -> !it.getValue().equals(own.get(it.getKey()))));
    Map<Map<String, String>, List<Node>> byShape = new LinkedHashMap<>();
    values
        .keySet()
        .forEach(item -> byShape.computeIfAbsent(shape(item), _ -> new ArrayList<>()).add(item));
    groups.addAll(byShape.values());
    groups.sort(Comparator.comparingInt(group -> -group.size()));
  }

  private Map<String, String> shape(Node item) {
    Map<String, String> shape =
        new TreeMap<>(values.getOrDefault(item, Collections.emptySortedMap()));
    shape.replaceAll((name, value) ->
        constants.containsKey(name) || value.length() > LONGEST_COMPARED
            ? value
            : names.without(item, value));
    return shape;
  }

  private List<List<Node>> shownGroups() {
    if (values.size() <= ALL_SHOWN) {
      return Collections.unmodifiableList(groups);
    }
    return Stream.concat(
            groups.stream().limit(MOST_GROUPS),
            groups.stream()
                .skip(MOST_GROUPS)
                .filter(group -> hostsTasuki(group.getFirst()))
                .limit(MOST_GROUPS))
        .toList();
  }

  private boolean hostsTasuki(Node item) {
    return values.getOrDefault(item, Collections.emptySortedMap()).keySet().stream()
        .anyMatch(name -> name.endsWith(" " + HOSTS));
  }

  /** The first item of each group that is shown. */
  List<Node> samples() {
    return shownGroups().stream().map(List::getFirst).toList();
  }

  /** Whether approvers need to be told more than each step of the loop. */
  boolean needsSummary() {
    Step.Loop written = (Step.Loop) loop.step;
    return LoopItems.areMany(loop)
        || !written.waves().isEmpty()
        || written.tolerate().isPresent()
        || written.repeats().isPresent()
        || run.start.body().rerun().isPresent();
  }

  /**
   * The loop as approvers see it.
   *
   * @param only the one item that a view shows in place of the samples
   */
  CoveredLoop summary(Optional<Node> only) {
    Step.Loop written = (Step.Loop) loop.step;
    List<List<Node>> shown = only.map(item -> List.of(List.of(item))).orElseGet(this::shownGroups);
    Text earlier = run.start.body().rerun().map(this::inRerun).orElse(Text.EMPTY);
    return new CoveredLoop(
        loop.path,
        values.size(),
        written.waveSizes(loop.children.size()),
        written.atMost(),
        written.stopAfter(),
        written.tolerated(loop.children.size()),
        uncounted(),
        shown.stream()
            .map(group ->
                LoopViews.group(run, ItemState.WAITING, group, differences(group.getFirst())))
            .toList(),
        only.isPresent() ? 0 : values.size() - shown.stream().mapToInt(List::size).sum(),
        earlier,
        written.repeats());
  }

  private List<String> uncounted() {
    return loop.withInner().stream()
        .filter(it -> it.step.head().onFailure() == OnFailure.CONTINUE)
        .filter(it ->
            it.step instanceof Step.Run
                || (run.tree.approvable(it) && !run.facts(it).onlyNotifies()))
        .map(it -> it.step.name())
        .distinct()
        .toList();
  }

  /** Says which items of an earlier run the loop takes, and what has already run on them. */
  private Text inRerun(Rerun rerun) {
    if (!loop.items().isEmpty()) {
      return rerun.inWords();
    }
    Text said;
    if (rerun.notBegun().contains(LoopItems.nameInRerun(run, loop))) {
      said = Text.of("rerun.not-begun", run.templates.label(loop), rerun.of());
    } else if (rerun.limits(run.step(loop).loop.items().orElseThrow())) {
      said = rerun.inWords();
    } else {
      said = Text.of("rerun.whole-loop", run.templates.label(loop), rerun.of());
    }
    return run.step(loop)
        .loop
        .selection()
        .map(it ->
            Text.join(
                " ",
                said,
                Text.of(
                    "rerun.covers",
                    loop.children.size(),
                    it.listed(),
                    Text.sentences(it.leftOut()))))
        .orElse(said);
  }

  boolean covers(Node item) {
    return values.containsKey(item);
  }

  /** How the item differs from those of the largest group, apart from its name. */
  private Text differences(Node item) {
    Map<String, String> usual = shape(groups.getFirst().getFirst());
    Map<String, String> own = shape(item);
    if (own.keySet().equals(usual.keySet())) {
      return list(item, name -> !Objects.equals(own.get(name), usual.get(name)));
    }
    return Text.of(hostsTasuki(item) ? "item.hosts-tasuki" : "item.differs");
  }

  /** The item's values that not all items have. */
  Text particulars(Node item) {
    List<Node> largest = groups.getFirst();
    Map<String, String> other =
        values.getOrDefault(
            largest.getFirst() == item ? groups.getLast().getLast() : largest.getFirst(),
            Collections.emptySortedMap());
    Map<String, String> own = values.getOrDefault(item, Collections.emptySortedMap());
    return list(item, name -> !Objects.equals(own.get(name), other.get(name)));
  }

  private Text list(Node item, Predicate<String> wanted) {
    return Text.literal(
        values.getOrDefault(item, Collections.emptySortedMap()).entrySet().stream()
            .filter(it -> wanted.test(it.getKey()))
            .map(it -> it.getKey().substring(it.getKey().indexOf(' ') + 1) + "=" + it.getValue())
            .distinct()
            .collect(Collectors.joining(", ")));
  }
}
