package dev.tasuki.cli.run;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.protocol.api.ReviewRequest;
import dev.tasuki.runs.signed.BrokenGate;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.runs.view.ReviewView;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "review", description = "Shows and reviews a break-glass approval.")
public final class ReviewCommand extends OneRunCommand {

  @Option(
      names = "--note",
      paramLabel = "TEXT",
      description = "The result of the review. Without it, nothing is recorded.")
  @Nullable String note;

  @Override
  public ExitCode execute() {
    Api api = api();
    Api.Reply<ReviewView> shown = api.get("runs/" + Api.encoded(run) + "/review", ReviewView.class);
    String said = note;
    if (said == null) {
      return print(shown, this::told);
    }
    return order(
        api,
        "runs/" + Api.encoded(shown.value().run()) + "/review",
        new ReviewRequest(said, UUID.randomUUID().toString()));
  }

  private String told(ReviewView view) {
    StringBuilder text = new StringBuilder();
    for (BrokenGate gate : view.gates()) {
      text.append(
              text(
                  "cli.review.gate",
                  gate.at().toString(),
                  TerminalText.line(gate.person()),
                  TerminalText.line(gate.ask()),
                  TerminalText.line(gate.gate()),
                  TerminalText.line(gate.reason())))
          .append('\n');
    }
    return text.append(
            view.review()
                .map(review ->
                    text(
                        "cli.review.done",
                        TerminalText.line(review.person().name()),
                        review.at().toString(),
                        TerminalText.line(review.note())))
                .orElseGet(() -> text("cli.review.open", TerminalText.line(view.run()))))
        .append('\n')
        .toString();
  }
}
