package dev.tasuki.cli.local;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.run.RunPaths;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepView;
import dev.tasuki.runs.view.loop.ItemSelection;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;

/** A run and all its child runs, also those that it does not wait for. */
final class RunFamily {
  private final Api api;
  private final SequencedSet<String> ids = new LinkedHashSet<>();
  private final Map<String, RunPage> ended = new HashMap<>();

  RunFamily(Api api, String id) {
    this.api = api;
    ids.add(id);
  }

  /** The run first. */
  List<RunPage> pages() {
    RunPage root = page(ids.getFirst());
    if (root.view().steps().stream().anyMatch(step -> step.kind().equals("run"))) {
      listed().forEach(run -> ids.add(run.id()));
    }
    List<RunPage> pages = new ArrayList<>(List.of(root));
    for (int i = 0; i < pages.size() || i < ids.size(); i++) {
      if (i == pages.size()) {
        pages.add(page(List.copyOf(ids).get(i)));
      }
      // Temporal lists a run a moment after it has started.
      pages.get(i).view().steps().forEach(step -> startedBy(step).ifPresent(ids::add));
    }
    return pages;
  }

  /** The run with every loop item, for its record. */
  RunView unfolded(RunView run) {
    return run.leftOut().isEmpty() || !run.state().ended()
        ? run
        : api.get(RunPaths.whole(run.id()), RunPage.class).value().view();
  }

  /** A run shows its outcome before it has written the end of its journal and cleaned up. */
  boolean isClosed() {
    List<RunSummary> listed = listed();
    listed.forEach(run -> ids.add(run.id()));
    return ended.keySet().containsAll(ids)
        && listed.size() >= ids.size()
        && listed.stream().allMatch(run -> run.ended().isPresent());
  }

  private static Optional<String> startedBy(StepView step) {
    return step.detailText().argumentOf("child.started", 0).map(Text::english);
  }

  private RunPage page(String id) {
    RunPage page = ended.get(id);
    if (page == null) {
      page = api.get(RunPaths.folded(id, ItemSelection.SAMPLES), RunPage.class).value();
      if (page.view().state().ended()) {
        ended.put(id, page);
      }
    }
    return page;
  }

  /** This Temporal has no other runs. */
  private List<RunSummary> listed() {
    List<RunSummary> listed = new ArrayList<>();
    Optional<String> next = Optional.of("1");
    while (next.isPresent()) {
      Api.Reply<List<RunSummary>> reply = api.list("runs?page=" + next.get(), RunSummary.class);
      listed.addAll(reply.value());
      next = reply.headers().firstValue(RunSummary.NEXT_PAGE);
    }
    return listed.reversed();
  }
}
