package dev.tasuki.starter.console;

import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.runs.view.FindingCard;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.starter.failure.ListedViews;
import dev.tasuki.values.message.ShortText;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The results of the ended runs of a list, in a line each. */
@Singleton
public final class ResultLines {
  private static final Duration PATIENCE = Duration.ofMillis(500);

  private final ListedViews views;

  ResultLines(ListedViews views) {
    this.views = views;
  }

  /** By id, as far as they can be read in time. */
  public Map<String, String> of(List<RunSummary> runs, PageWords words) {
    List<RunSummary> over = runs.stream().filter(run -> run.ended().isPresent()).toList();
    return views.of(over, PATIENCE).values().stream()
        .collect(
            Collectors.toMap(
                RunView::id,
                run ->
                    FindingCard.of(run, words.language())
                        .filter(card -> card.named() && run.changeCount() == 0)
                        .map(FindingCard::causeInOneLine)
                        .orElseGet(() -> ShortText.of(words.card(run).result(), 200))));
  }
}
