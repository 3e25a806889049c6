package dev.tasuki.cli.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.Terminal;
import dev.tasuki.runs.view.PreviewText;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.asked.PreviewCard;
import dev.tasuki.runs.view.asked.PreviewCards;
import dev.tasuki.values.message.Text;
import java.util.List;

/** Prints the previews of a run with their whole texts, which are among its files. */
public record WholePreviews(Api api, Terminal terminal, RunView view) {
  void printAll() {
    List<PreviewCards> all = PreviewCards.all(view, terminal.language());
    if (all.isEmpty()) {
      terminal.show(Text.of("cli.preview.none").in(terminal.language()) + "\n");
    }
    for (PreviewCards some : all) {
      print(
          text()
              .lines(
                  new PreviewCards(
                      some.losses(), some.cards().stream().map(this::whole).toList())));
    }
  }

  /** Prints those of which a request or a result shows only the beginning. */
  public void printTruncated(PreviewCards previews) {
    previews.cards().stream()
        .filter(PreviewCard::truncated)
        .forEach(card -> print(text().lines(whole(card))));
  }

  private PreviewCard whole(PreviewCard card) {
    if (!card.truncated()) {
      return card;
    }
    byte[] content = new FileDownloads(api, terminal, view.id()).preview(card.whole().orElse(""));
    return card.withWhole(new String(content, UTF_8));
  }

  private PreviewText text() {
    return new PreviewText(terminal.runStyle(false), view);
  }

  private void print(List<String> lines) {
    terminal.print("\n" + String.join("\n", lines) + "\n");
  }
}
