package dev.tasuki.workflows.interpreter.views;

import dev.tasuki.runs.view.loop.CoveredLoop;
import dev.tasuki.runs.view.loop.RepeatedCode;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.LoopItems;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.gates.Gatekeeper;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Adds the summaries of their loops to open approval requests, and folds them. */
final class RequestViews {
  private final Run run;
  private final Gatekeeper gates;

  /** By the gate and the revision. Comparing a thousand items takes too long for every view. */
  private Map<List<Object>, List<CoveredItems>> compared = new LinkedHashMap<>();

  RequestViews(Run run, Gatekeeper gates) {
    this.run = run;
    this.gates = gates;
  }

  /** An open request, with every step. */
  record Whole(OpenApproval request, List<CoveredItems> loops) {
    int size() {
      return request.steps().size() + request.asides().size();
    }
  }

  List<Whole> open() {
    Map<List<Object>, List<CoveredItems>> kept = new LinkedHashMap<>();
    List<Whole> open = new ArrayList<>();
    for (OpenApproval request : gates.shown()) {
      List<Object> key = List.of(request.gate(), request.revision());
      List<CoveredItems> loops =
          Optional.ofNullable(compared.get(key)).orElseGet(() -> CoveredItems.of(run, request));
      kept.put(key, loops);
      open.add(new Whole(request, loops));
    }
    compared = kept;
    return open;
  }

  /** The items that stand for all others. Those of an inner loop count if its own item is shown. */
  static List<Node> samples(List<Whole> open) {
    List<Node> samples = new ArrayList<>();
    for (Whole whole : open) {
      for (CoveredItems items : whole.loops) {
        if (items.loop.items().stream()
            .allMatch(it ->
                samples.contains(it)
                    || !LoopItems.areMany(it.around().orElseThrow())
                    || whole.loops.stream().noneMatch(outer -> outer.covers(it)))) {
          samples.addAll(items.samples());
        }
      }
    }
    return samples;
  }

  /**
   * The request with the steps that the fold shows.
   *
   * @param focus the steps around the one item that the view is about, if any
   */
  OpenApproval shown(Whole whole, Fold fold, List<Node> focus) {
    OpenApproval request = whole.request;
    List<CoveredLoop> loops =
        whole.loops.stream()
            .filter(it -> it.needsSummary() && fold.shows(it.loop))
            .map(it -> it.summary(focus.stream().filter(it::covers).findFirst()))
            .toList();
    OpenApproval shown =
        request.covering(
            request.steps().stream().filter(it -> fold.shows(run.tree.nearest(it.path()))).toList(),
            request.asides().stream()
                .filter(it -> fold.shows(run.tree.nearest(it.path())))
                .toList(),
            loops);
    return fold.hidesAny() ? RepeatedCode.once(shown) : shown;
  }

  /** The values of an item that not all items have; empty unless an open request covers it. */
  static Text particulars(List<Whole> open, Node item) {
    return open.stream()
        .flatMap(it -> it.loops.stream())
        .filter(it -> it.covers(item))
        .findFirst()
        .map(it -> it.particulars(item))
        .orElse(Text.EMPTY);
  }
}
