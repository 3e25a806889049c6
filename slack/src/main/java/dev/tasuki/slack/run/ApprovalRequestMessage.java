package dev.tasuki.slack.run;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.runs.signed.ApprovalReference;
import dev.tasuki.runs.view.FixOffer;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.Lines;
import dev.tasuki.slack.blockkit.SlackMessage;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Messages;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The message of an open approval request: what would be done to what, and the two buttons. */
public final class ApprovalRequestMessage {
  /** Id of the block that names the target, which stays when the approval request closes. */
  public static final String TARGET = "target";

  /** Id of the header, followed by the offset at which the author's words begin in it. */
  public static final String TITLE = "title:";

  private static final int MOST_STEP_BLOCKS = 36;
  private static final int LONGEST_WINDOW = 40_000;
  private static final int LONGEST = 300;

  /** What stands beside the steps leaves room for them. */
  private static final int LONGEST_BESIDE = 1_500;

  /** Such a block, and the line that says what is left out, fit under what is reserved for it. */
  private static final int RESERVE = 400;

  private final Messages messages;
  private final MessageContext around;

  public ApprovalRequestMessage(Messages messages, MessageContext around) {
    this.messages = messages;
    this.around = around;
  }

  public SlackMessage of(RunView view, RunView.Question question) {
    String text =
        String.join(
            "\n",
            SlackText.line(messages.text("question.title", question.ask()), LONGEST),
            messages.text(
                "question.where",
                SlackText.line(view.title(), LONGEST),
                SlackText.line(view.target().name(), LONGEST)),
            effect(view, question) + call(view, question).map(call -> "\n" + call).orElse(""));
    return SlackMessage.of(text, blocks(view, question, false));
  }

  /** As in the channel, for whoever has just opened it. */
  public List<Block> brief(RunView view, RunView.Question question) {
    return blocks(view, question, false);
  }

  /** The approval request in a window, which also has room for what each step has seen. */
  public List<Block> details(RunView view, RunView.Question question) {
    return blocks(view, question, true);
  }

  private List<Block> blocks(RunView view, RunView.Question question, boolean whole) {
    List<Block> blocks = new ArrayList<>();
    String title = messages.text("question.title", question.ask());
    blocks.add(Block.Named.header(TITLE + messages.text("question.title", "").length(), title));
    if (title.length() > Block.Header.LONGEST) {
      blocks.add(Block.Section.of(SlackText.line(question.ask(), 2 * LONGEST)));
    }
    blocks.addAll(Lines.sections(why(view)));
    Lines.section(differences(question), messages, LONGEST_BESIDE).ifPresent(blocks::add);
    // A window may have several approval requests, and Slack takes an id once.
    blocks.add(
        whole
            ? Block.Section.of(target(view, question))
            : Block.Named.section(TARGET, target(view, question)));
    blocks.add(
        Block.Section.of(
            question.steps().isEmpty()
                ? messages.text("question.effect", messages.text("question.effect-later"))
                : messages.text("question.effects")));
    List<Block> last = new ArrayList<>();
    Lines.section(new StepLines(messages).asides(view, question, whole), messages, LONGEST_BESIDE)
        .ifPresent(last::add);
    last.addAll(Lines.sections(deciding(view, question)));
    last.add(buttons(view, question, whole));
    last.add(Block.Context.of(smallPrint(view, question, whole)));
    int room =
        (whole ? LONGEST_WINDOW : SlackMessage.LONGEST_BLOCKS)
            - SlackMessage.length(blocks)
            - SlackMessage.length(last);
    blocks.addAll(steps(view, question, room - RESERVE, whole));
    blocks.addAll(last);
    return blocks;
  }

  /**
   * The steps in their order, as many as there is room for. The riskiest have room first: who
   * approves has to see them, and is told where the rest stands.
   */
  private List<Block> steps(RunView view, RunView.Question question, int room, boolean whole) {
    IdentityHashMap<RunView.PlannedStep, List<Block>> shown = new IdentityHashMap<>();
    StepLines lines = new StepLines(messages);
    List<RunView.PlannedStep> ordered = worstFirst(question.steps());
    int left = room;
    int blocksLeft = MOST_STEP_BLOCKS;
    for (RunView.PlannedStep step : ordered) {
      boolean worst = risk(step.risk()) == risk(ordered.getFirst().risk());
      List<Block> own =
          Lines.sections(
              whole ? lines.whole(view, step) : lines.brief(view, question, step, worst));
      left -= SlackMessage.length(own);
      blocksLeft -= own.size();
      if (left < 0 || blocksLeft < 0) {
        break;
      }
      shown.put(step, own);
    }
    List<Block> blocks =
        new ArrayList<>(
            question.steps().stream()
                .flatMap(step -> shown.getOrDefault(step, List.of()).stream())
                .toList());
    int hidden = question.steps().size() - shown.size();
    if (hidden > 0) {
      blocks.add(
          Block.Section.of(
              messages.text(
                  "question.more-steps",
                  Integer.toString(hidden),
                  open(view),
                  SlackText.code("tasuki show " + view.id(), LONGEST))));
    }
    return blocks;
  }

  private static List<RunView.PlannedStep> worstFirst(List<RunView.PlannedStep> steps) {
    return steps.stream()
        .sorted(Comparator.comparing((RunView.PlannedStep step) -> risk(step.risk())).reversed())
        .toList();
  }

  /**
   * The first effect of each action, before the details of any. Of two steps with the same risk the
   * later one leads, since the earlier one prepares it, as a drain prepares a termination.
   */
  public static List<Text> chiefEffects(RunView.Question question) {
    Set<String> actions = new HashSet<>();
    List<Text> chief = new ArrayList<>();
    List<Text> details = new ArrayList<>();
    for (RunView.PlannedStep step : worstFirst(question.steps().reversed())) {
      for (Text effect : step.effectTexts()) {
        (actions.add(step.action() + " " + step.risk()) ? chief : details).add(effect);
      }
    }
    return Stream.concat(chief.stream(), details.stream()).limit(3).toList();
  }

  /** One that this build does not know may be anything. */
  public static Risk risk(String word) {
    return Arrays.stream(Risk.values())
        .filter(risk -> risk.word().equals(word))
        .findFirst()
        .orElse(Risk.IRREVERSIBLE);
  }

  private String open(RunView view) {
    return SlackText.link(around.pages().apply(view), messages.text("run.open"));
  }

  /** For the notification, which shows no blocks. */
  private String effect(RunView view, RunView.Question question) {
    List<Text> effects = chiefEffects(question);
    String first =
        effects.isEmpty()
            ? messages.text(
                question.steps().isEmpty() ? "question.effect-later" : "question.effect-unknown")
            : effect(effects.getFirst(), LONGEST);
    String also =
        effects.size() < 2
            ? ""
            : "\n"
                + messages.text(
                    "question.also",
                    effects.stream()
                        .skip(1)
                        .map(e -> effect(e, LONGEST))
                        .collect(Collectors.joining(" · ")));
    return messages.text("question.effect", first)
        + also
        + why(view).stream().map(line -> "\n" + line).collect(Collectors.joining());
  }

  private List<String> why(RunView view) {
    Optional<FindingLines> finding = FindingLines.of(view, messages);
    List<String> lines = new ArrayList<>();
    if (!view.wrong().isEmpty() && finding.filter(FindingLines::tellWhatIsWrong).isEmpty()) {
      lines.add(
          messages.text(
              "run.wrong", SlackText.said(view.wrongText().in(messages.language()), LONGEST)));
    }
    if (finding.isPresent()) {
      lines.addAll(FindingLines.markup(finding.get().aboveRequest()));
    } else {
      view.alert()
          .filter(alert -> !view.wrong().contains(alert.name()))
          .ifPresent(
              alert ->
                  lines.add(
                      messages.text("question.alert", SlackText.line(alert.inWords(), LONGEST))));
    }
    if (view.agent().isPresent()
        || (RunMessage.hasOwnReason(view) && !view.wrong().contains(view.reason()))) {
      lines.add(RunMessage.reason(view, messages, LONGEST));
    }
    return lines;
  }

  private Optional<String> call(RunView view, RunView.Question question) {
    return Optional.of(around.mentions().deciding(view, question))
        .filter(called -> !called.isEmpty())
        .map(called -> messages.text("question.call", called));
  }

  private String effect(Text text, int max) {
    return SlackText.line(text.in(messages.language()), max);
  }

  private String target(RunView view, RunView.Question question) {
    return messages.text(
        "question.target",
        SlackText.line(view.target().name() + " · " + view.target().environment(), LONGEST),
        messages.text("risk." + risk(question.risk()).word())
            + new StepLines(messages).sharedFidelity(question).map(it -> " · " + it).orElse(""));
  }

  private List<String> deciding(RunView view, RunView.Question question) {
    List<String> lines = new ArrayList<>();
    String called = around.mentions().deciding(view, question);
    lines.add(
        messages.text(
            "question.deciding",
            called.isEmpty() ? "" : called + " · ",
            policy(view, question),
            SlackText.date(question.expires())));
    if (!question.confirm().isEmpty()) {
      lines.add(messages.text("question.typed", SlackText.code(question.confirm(), LONGEST)));
    }
    return lines;
  }

  private List<String> smallPrint(RunView view, RunView.Question question, boolean whole) {
    List<String> parts = new ArrayList<>(RunMessage.askedBy(view, messages));
    parts.add(progress(question));
    if (whole) {
      parts.add(
          messages.text(
              "question.elsewhere", SlackText.code("tasuki approve " + view.id(), LONGEST)));
    }
    parts.add(open(view));
    return parts;
  }

  private String policy(RunView view, RunView.Question question) {
    String needed = SlackText.line(Policies.of(question.approvals(), messages), LONGEST);
    // Names with a colon are of alerts and schedules, which decide nothing anyway.
    String not =
        Stream.concat(
                Stream.of(view.requester().name()),
                question.excluded().stream().map(RunView.Excluded::person))
            .filter(name -> !name.contains(":"))
            .distinct()
            .collect(Collectors.joining(", "));
    return not.isEmpty()
        ? needed
        : messages.text("policy.not-requester", needed, SlackText.line(not, LONGEST));
  }

  private List<String> differences(RunView.Question question) {
    List<String> lines = new ArrayList<>();
    if (!question.differences().isEmpty()) {
      lines.add(messages.text("question.differences"));
      question.differenceTexts().forEach(d -> lines.add("• " + effect(d, LONGEST)));
    }
    return lines;
  }

  private Block buttons(RunView view, RunView.Question question, boolean whole) {
    String value =
        new ApprovalReference(view.id(), question.gate(), question.revision(), question.digest())
            .text();
    Block.Confirm confirm =
        Block.Confirm.of(
            messages.text("confirm.title"),
            messages.text(
                "confirm.text",
                ShortText.of(question.ask(), 120),
                view.target().name(),
                view.target().environment()),
            messages.text("button.approve"),
            messages.text("confirm.back"));
    // What is typed asks enough.
    boolean asksAgain = question.confirm().isEmpty() && !FixOffer.isApprovedAtOnce(view, question);
    return new Block.Actions(
        blockId(question),
        List.of(
            new Block.Button(
                Block.Text.plain(messages.text("button.approve"), 75),
                question.confirm().isEmpty()
                    ? ApprovalReference.APPROVE
                    : ApprovalReference.APPROVE_TYPED,
                value,
                "primary",
                asksAgain ? Optional.of(confirm) : Optional.empty()),
            new Block.Button(
                Block.Text.plain(messages.text("button.deny"), 75),
                ApprovalReference.DENY,
                value,
                "danger",
                Optional.empty()),
            Block.Button.of(
                messages.text(whole ? "button.refresh" : "button.details"),
                RunButtons.DETAILS,
                view.id())));
  }

  /** New for every revision, as Slack asks; the gate's path may be longer than an id. */
  private static String blockId(RunView.Question question) {
    return "question:"
        + question.revision()
        + ":"
        + Json.digestOfText(question.gate() + question.digest()).substring("sha256:".length());
  }

  private String progress(RunView.Question question) {
    String sofar =
        messages.text(
            "question.progress",
            Integer.toString(question.given()),
            Integer.toString(question.approvals().size()));
    String who =
        question.approved().isEmpty()
            ? ""
            : " · "
                + messages.text(
                    "question.still",
                    SlackText.line(String.join(", ", question.approved()), LONGEST),
                    SlackText.line(Policies.needed(question, messages), LONGEST));
    return sofar + who;
  }
}
