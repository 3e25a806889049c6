package dev.tasuki.slack.run;

import dev.tasuki.runs.signed.ApprovalReference;
import dev.tasuki.runs.view.FixOffer;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.asked.ApprovalCard;
import dev.tasuki.runs.view.asked.AskedChange;
import dev.tasuki.runs.view.asked.CardRow;
import dev.tasuki.runs.view.asked.Losses;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.run.RunCard;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.Lines;
import dev.tasuki.slack.blockkit.SlackMessage;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Lays out an {@link ApprovalCard} as a message, with the buttons that answer it. */
public final class ApprovalRequestMessage {
  /** Id of the block that names the target, which stays when the approval request closes. */
  public static final String TARGET = "target";

  /** Id of the header, followed by the offset at which the author's words begin in it. */
  public static final String TITLE = "title:";

  private static final int MOST_STEP_BLOCKS = 36;
  private static final int LONGEST_WINDOW = 40_000;
  private static final int LONGEST = 300;

  /**
   * The maximum length of the warnings section and of the cleanup section, which leaves room for
   * the steps.
   */
  private static final int LONGEST_BESIDE = 1_500;

  /** The room that is kept for a last block with the line that says which steps are left out. */
  private static final int RESERVE = 400;

  private final Locale language;
  private final MessageContext around;

  public ApprovalRequestMessage(Locale language, MessageContext around) {
    this.language = language;
    this.around = around;
  }

  public SlackMessage of(RunView view, OpenApproval request) {
    String text =
        String.join(
            "\n",
            previews(view, card(view, request), false)
                    .lossesInALine()
                    .map(it -> it + "\n")
                    .orElse("")
                + SlackText.line(
                    Text.of("chat.question.title", request.ask()).in(language), LONGEST),
            Text.of(
                    "chat.question.where",
                    SlackText.line(view.title(), LONGEST),
                    SlackText.line(view.target().name(), LONGEST))
                .in(language),
            effect(view, card(view, request))
                + call(view, request).map(call -> "\n" + call).orElse(""));
    return SlackMessage.of(text, blocks(view, request, false));
  }

  /** As in the channel, for whoever has just opened it. */
  public List<Block> brief(RunView view, OpenApproval request) {
    return blocks(view, request, false);
  }

  /** The approval request in a window, which also has room for what each step has seen. */
  public List<Block> details(RunView view, OpenApproval request) {
    return blocks(view, request, true);
  }

  private ApprovalCard card(RunView view, OpenApproval request) {
    return ApprovalCard.of(view, request, language, UnaryOperator.identity());
  }

  private PreviewBlocks previews(RunView view, ApprovalCard card, boolean whole) {
    return new PreviewBlocks(card.previews(), view, around.pages().apply(view), language, whole);
  }

  private List<Block> blocks(RunView view, OpenApproval request, boolean whole) {
    ApprovalCard card = card(view, request);
    List<Block> blocks = new ArrayList<>();
    String title = Text.of("chat.question.title", card.headline()).in(language);
    blocks.add(
        Block.Named.header(
            TITLE + Text.of("chat.question.title", "").in(language).length(), title));
    PreviewBlocks previews = previews(view, card, whole);
    previews.losses().ifPresent(blocks::add);
    List<String> explanation = new ArrayList<>(card.explanation());
    if (title.length() > Block.Header.LONGEST) {
      explanation.addFirst(card.headline());
    }
    if (!explanation.isEmpty()) {
      blocks.add(Block.RichText.ofData(explanation));
    }
    Lines.section(CardLines.warnings(card), language, LONGEST_BESIDE).ifPresent(blocks::add);
    List<Block> last = new ArrayList<>();
    Lines.section(new StepLines(language).cleanups(card, whole), language, LONGEST_BESIDE)
        .ifPresent(last::add);
    last.addAll(Lines.sections(why(view)));
    String subject = String.join("\n", CardLines.of(card.rows(CardRow.Place.SUBJECT)));
    // A window may have several approval requests, and Slack takes an id once.
    last.add(whole ? Block.Section.of(subject) : Block.Named.section(TARGET, subject));
    last.addAll(Lines.sections(deciding(view, request, card, whole)));
    last.add(buttons(view, request, card, whole));
    last.add(Block.Context.of(smallPrint(view, whole)));
    int free = (whole ? LONGEST_WINDOW : SlackMessage.LONGEST_BLOCKS) - SlackMessage.length(last);
    List<Block> previewed = previews.cards((free - SlackMessage.length(blocks)) / 3);
    blocks.addAll(previewed);
    blocks.add(Block.Section.of(card.changes().isEmpty() ? card.lead() : "*" + card.lead() + "*"));
    int room = free - SlackMessage.length(blocks);
    String elsewhere = open(view) + " · " + SlackText.code("tasuki show " + view.id(), LONGEST);
    List<Block> scripts =
        ScriptBlocks.of(card.scripts(), (room - 2 * RESERVE) * 2 / 3, elsewhere, language);
    int left = room - RESERVE - SlackMessage.length(scripts);
    blocks.addAll(
        steps(view, card, left, MOST_STEP_BLOCKS - previewed.size() - scripts.size(), whole));
    blocks.addAll(scripts);
    blocks.addAll(last);
    return blocks;
  }

  /**
   * As many steps as fit, in order. The riskiest get room first, because approvers must see them. A
   * note says where to find the rest.
   */
  private List<Block> steps(
      RunView view, ApprovalCard card, int room, int mostBlocks, boolean whole) {
    IdentityHashMap<AskedChange, List<Block>> shown = new IdentityHashMap<>();
    StepLines lines = new StepLines(language);
    List<AskedChange> ordered = card.riskiestFirst();
    int left = room;
    int blocksLeft = mostBlocks;
    for (AskedChange step : ordered) {
      boolean worst = step.rank() == ordered.getFirst().rank();
      List<Block> own = Lines.sections(whole ? lines.whole(step) : lines.brief(step, worst));
      left -= SlackMessage.length(own);
      blocksLeft -= own.size();
      if (left < 0 || blocksLeft < 0) {
        break;
      }
      shown.put(step, own);
    }
    List<Block> blocks =
        new ArrayList<>(
            card.changes().stream()
                .flatMap(step -> shown.getOrDefault(step, List.of()).stream())
                .toList());
    int hidden = card.changes().size() - shown.size();
    if (hidden > 0) {
      blocks.add(
          Block.Section.of(
              Text.of(
                      "chat.question.more-steps",
                      Integer.toString(hidden),
                      open(view),
                      SlackText.code("tasuki show " + view.id(), LONGEST))
                  .in(language)));
    }
    return blocks;
  }

  private String open(RunView view) {
    return SlackText.link(around.pages().apply(view), Text.of("chat.run.open").in(language));
  }

  /** For the notification, which shows no blocks. */
  private String effect(RunView view, ApprovalCard card) {
    List<String> effects =
        card.chiefEffects().stream().map(it -> SlackText.line(it, LONGEST)).toList();
    String first =
        effects.isEmpty()
            ? card.lead()
            : Text.of("chat.question.effect", effects.getFirst()).in(language);
    String also =
        effects.size() < 2
            ? ""
            : "\n"
                + Text.of(
                        "chat.question.also",
                        String.join(" · ", effects.subList(1, effects.size())))
                    .in(language);
    return first + also + why(view).stream().map(line -> "\n" + line).collect(Collectors.joining());
  }

  private List<String> why(RunView view) {
    Optional<FindingLines> finding = FindingLines.of(view, language);
    List<String> lines = new ArrayList<>();
    if (!view.progress().wrong().isEmpty()
        && finding.filter(FindingLines::tellWhatIsWrong).isEmpty()) {
      lines.add(
          Text.of("chat.run.wrong", SlackText.said(RunCard.of(view, language).wrong(), LONGEST))
              .in(language));
    }
    if (finding.isPresent()) {
      lines.addAll(FindingLines.markup(finding.get().aboveRequest()));
    } else {
      view.start()
          .alert()
          .filter(alert -> !view.progress().wrong().contains(alert.name()))
          .ifPresent(alert ->
              lines.add(
                  Text.of("chat.question.alert", SlackText.line(alert.inWords(), LONGEST))
                      .in(language)));
    }
    if (view.start().agent().isPresent()
        || (RunMessage.hasOwnReason(view)
            && !view.progress().wrong().contains(view.start().reason()))) {
      lines.add(RunMessage.reason(view, language, LONGEST));
    }
    return lines;
  }

  private Optional<String> call(RunView view, OpenApproval request) {
    return Optional.of(around.mentions().deciding(view, request))
        .filter(called -> !called.isEmpty())
        .map(called -> Text.of("chat.question.call", called).in(language));
  }

  private List<String> deciding(
      RunView view, OpenApproval request, ApprovalCard card, boolean whole) {
    List<String> lines = new ArrayList<>(CardLines.of(card.rows(CardRow.Place.DECISION)));
    call(view, request).ifPresent(call -> lines.set(0, call + " · " + lines.getFirst()));
    if (whole) {
      lines.addAll(CardLines.of(card.rows(CardRow.Place.DETAIL)));
    }
    return lines;
  }

  private List<String> smallPrint(RunView view, boolean whole) {
    List<String> parts = new ArrayList<>(RunMessage.askedBy(view, language));

    if (whole) {
      parts.add(
          Text.of("chat.question.elsewhere", SlackText.code("tasuki approve " + view.id(), LONGEST))
              .in(language));
    }
    parts.add(open(view));
    return parts;
  }

  private Block buttons(RunView view, OpenApproval request, ApprovalCard card, boolean whole) {
    Optional<Losses> losses = card.previews().losses();
    String approve =
        Text.of(losses.isPresent() ? "asked.losses.approve" : "chat.button.approve").in(language);
    String value =
        new ApprovalReference(view.id(), request.gate(), request.revision(), request.digest())
            .text();
    Block.Confirm confirm =
        Block.Confirm.of(
            Text.of("chat.confirm.title").in(language),
            Text.of(
                    "chat.confirm.text",
                    ShortText.of(losses.map(Losses::plain).orElse(request.ask()), 120),
                    view.target().name(),
                    view.target().environment())
                .in(language),
            approve,
            Text.of("chat.confirm.back").in(language));
    // No confirmation dialog is needed if the approver has to type the target's name.
    boolean asksAgain = request.confirm().isEmpty() && !FixOffer.isApprovedAtOnce(view, request);
    return new Block.Actions(
        blockId(request),
        List.of(
            new Block.Button(
                Block.Text.plain(approve, 75),
                request.confirm().isEmpty()
                    ? ApprovalReference.APPROVE
                    : ApprovalReference.APPROVE_TYPED,
                value,
                losses.isPresent() ? "danger" : "primary",
                asksAgain ? Optional.of(confirm) : Optional.empty()),
            new Block.Button(
                Block.Text.plain(Text.of("chat.button.deny").in(language), 75),
                ApprovalReference.DENY,
                value,
                losses.isPresent() ? "" : "danger",
                Optional.empty()),
            Block.Button.of(
                Text.of(whole ? "chat.button.refresh" : "chat.button.details").in(language),
                RunButtons.DETAILS,
                view.id())));
  }

  /** New for every revision, as Slack asks; the gate's path may be longer than an id. */
  private static String blockId(OpenApproval request) {
    return "question:"
        + request.revision()
        + ":"
        + Json.digestOfText(request.gate() + request.digest()).substring("sha256:".length());
  }
}
