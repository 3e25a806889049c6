package dev.tasuki.cli.run;

import dev.tasuki.cli.Api;
import dev.tasuki.runs.view.loop.ItemSelection;

/** The API's paths for the page of a run. */
public final class RunPaths {
  private RunPaths() {}

  /** With every item of every loop, unless that is too large. */
  public static String whole(String run) {
    return "runs/" + Api.encoded(run);
  }

  public static String folded(String run, ItemSelection items) {
    return whole(run)
        + "?folded=true"
        + (items.item().isEmpty() ? "" : "&item=" + Api.encoded(items.item()))
        + items.state().map(it -> "&state=" + it.word()).orElse("")
        + (items.page() == 0 ? "" : "&page=" + items.page());
  }
}
