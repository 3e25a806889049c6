package dev.tasuki.workflows.interpreter.views;

import dev.tasuki.runs.view.loop.ItemGroup;
import dev.tasuki.runs.view.loop.ItemSelection;
import dev.tasuki.runs.view.loop.ItemState;
import dev.tasuki.runs.view.loop.LoopItem;
import dev.tasuki.runs.view.loop.LoopView;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Counts and groups the items of a loop, and lists them page by page. */
final class LoopViews {
  private static final int GROUPS_OF_A_STATE = 3;
  private static final int NAMES = 3;

  private final Run run;

  /** Caches what is costly and stays the same: by a loop's first item, and by item that is done. */
  private final Map<Node, ItemNames> names = new LinkedHashMap<>();

  private final Map<Node, Text> outputs = new LinkedHashMap<>();

  LoopViews(Run run) {
    this.run = run;
  }

  /**
   * The progress of one loop.
   *
   * @param particulars says what an item that waits for an approval would get
   */
  LoopView of(
      Node loop, ItemStates states, ItemSelection selection, Function<Node, Text> particulars) {
    List<ItemStates.Standing> items =
        loop.children.stream()
            .map(states::of)
            .sorted(Comparator.comparing(ItemStates.Standing::state))
            .toList();
    SortedMap<String, Integer> counts = new TreeMap<>();
    Map<ItemState, Map<Text, List<Node>>> alike = new EnumMap<>(ItemState.class);
    for (ItemStates.Standing item : items) {
      counts.merge(item.state().word(), 1, Integer::sum);
      Text detail =
          item.state() == ItemState.DONE
              ? outputs.computeIfAbsent(item.item(), _ -> general(loop, item, states))
              : general(loop, item, states);
      alike
          .computeIfAbsent(item.state(), _ -> new LinkedHashMap<>())
          .computeIfAbsent(detail, _ -> new ArrayList<>())
          .add(item.item());
    }
    List<ItemGroup> groups = new ArrayList<>();
    alike.forEach((state, byDetail) ->
        byDetail.entrySet().stream()
            .sorted(Comparator.comparingInt(it -> -it.getValue().size()))
            .limit(GROUPS_OF_A_STATE)
            .forEach(it -> groups.add(progress(state, it.getValue(), it.getKey(), states))));
    List<ItemStates.Standing> listed =
        selection.page() < 1
            ? List.of()
            : items.stream()
                .filter(it -> selection.state().map(it.state()::equals).orElse(true))
                .skip((selection.page() - 1L) * ItemSelection.ITEMS_OF_A_PAGE)
                .toList();
    return new LoopView(
        loop.path,
        run.templates.label(loop),
        items.size(),
        counts,
        groups,
        listed.stream()
            .limit(ItemSelection.ITEMS_OF_A_PAGE)
            .map(it ->
                row(
                    it,
                    it.state() == ItemState.WAITING
                        ? particulars.apply(it.item())
                        : states.detail(it)))
            .toList(),
        listed.size() > ItemSelection.ITEMS_OF_A_PAGE);
  }

  /**
   * A single item keeps its own words, in which its name may be a coincidence, such as a number.
   */
  private ItemGroup progress(ItemState state, List<Node> items, Text general, ItemStates states) {
    return group(
        run,
        state,
        items,
        items.size() == 1 ? states.detail(states.of(items.getFirst())) : general);
  }

  private Text general(Node loop, ItemStates.Standing item, ItemStates states) {
    Text detail = states.detail(item);
    return detail.isEmpty()
        ? detail
        : detail.rewritten(text ->
            names
                .computeIfAbsent(loop.children.getFirst(), _ -> new ItemNames(run.step(loop).loop))
                .without(item.item(), text));
  }

  private LoopItem row(ItemStates.Standing item, Text detail) {
    Text shown = ItemStates.shortened(detail);
    return new LoopItem(
        item.item().path, run.templates.nameOrPath(item.item()), item.state(), shown);
  }

  static ItemGroup group(Run run, ItemState state, List<Node> items, Text detail) {
    Text shown = ItemStates.shortened(detail);
    return new ItemGroup(
        state,
        items.size(),
        items.getFirst().path,
        items.stream().limit(NAMES).map(run.templates::nameOrPath).toList(),
        shown);
  }
}
