package dev.tasuki.starter.console.run;

import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.asked.DiffLine;
import java.util.List;

/** The page with the whole text of one of a run's previews. */
public record PreviewScreen(RunView run, List<DiffLine> lines) {}
