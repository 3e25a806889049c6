package dev.tasuki.starter.slack.dialog;

import dev.tasuki.protocol.api.OneOffPlan;
import dev.tasuki.protocol.api.OneOffRequest;
import dev.tasuki.protocol.plan.CallRow;
import dev.tasuki.protocol.plan.PlanCard;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.InputElement;
import dev.tasuki.slack.blockkit.Lines;
import dev.tasuki.slack.blockkit.SlackMessage;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.slack.run.ScriptBlocks;
import dev.tasuki.starter.oneoff.OneOffForms;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Lays out the fields of a one-off run, and the steps that they have become. */
record OneOffWindow(PersonRequest visit, OneOffForms.Choices choices) {
  /** Slack's limit of a text field. */
  static final int LONGEST_COMMANDS = 3_000;

  private static final int LONGEST = 400;

  List<Block> fields(String commands, OneOffRequest given) {
    List<Block> blocks = new ArrayList<>();
    given
        .incident()
        .map(id -> visit.text("dialog.plan.incident", SlackText.line(id, LONGEST)))
        .ifPresent(line -> blocks.add(Block.Context.of(line)));
    InputElement area = InputElement.line(commands).with("multiline", true);
    blocks.add(field("commands", area).withHint(visit.text("view.one-off.commands.hint")));
    blocks.add(field("target", menu(choices.targets(), given.target())));
    blocks.add(visit.reason(given.reason().orElse("")));
    if (!choices.runners().isEmpty()) {
      blocks.add(
          field("runner", menu(choices.runners(), given.runner()))
              .withHint(visit.text("view.one-off.runner.hint"))
              .optionalIf(true));
      blocks.add(
          field("host", InputElement.line(given.host().orElse("")))
              .withHint(visit.text("view.one-off.host.hint"))
              .optionalIf(true));
    }
    return blocks;
  }

  private Block.Input field(String name, InputElement element) {
    return Block.Input.of(name, visit.text("view.one-off." + name), element);
  }

  /** The chosen name comes first, so that it is there even if Slack cannot list all. */
  private static InputElement menu(List<String> names, Optional<String> chosen) {
    return InputElement.among(
        "static_select",
        Stream.concat(chosen.filter(names::contains).stream(), names.stream())
            .distinct()
            .limit(InputElement.MOST_OPTIONS)
            .map(InputElement.Option::of)
            .toList(),
        chosen.stream().toList());
  }

  List<Block> steps(OneOffPlan plan, List<Text> warnings) {
    PlanCard card = PlanCard.of(plan.plan(), visit.language());
    List<String> lines = new ArrayList<>(List.of(visit.text("view.one-off.check")));
    lines.add("*" + SlackText.line(card.where(), LONGEST) + "*");
    Stream.concat(warnings.stream(), plan.notes().stream())
        .forEach(it -> lines.add("⚠ " + SlackText.line(it.in(visit.language()), LONGEST)));
    List<Block> blocks = new ArrayList<>(Lines.sections(lines));
    int number = 0;
    for (CallRow row : CallRow.of(plan, visit.language())) {
      String undo = row.undo().isEmpty() ? "" : " · " + row.undo();
      String label = ++number + ". " + row.title() + "\n" + row.riskInWords() + undo;
      blocks.add(Block.RichText.listing(label, row.call()));
    }
    if (!card.scripts().items().isEmpty()) {
      blocks.add(Block.Header.of(card.scripts().heading()));
    }
    blocks.addAll(
        ScriptBlocks.of(
            card.scripts().items(),
            SlackMessage.LONGEST_BLOCKS,
            SlackText.code("tasuki do", LONGEST),
            visit.language()));
    blocks.addAll(Lines.sections(PlanWords.besideSteps(card, visit.language())));
    blocks.add(Block.Context.of(visit.text("dialog.do.edit")));
    return blocks;
  }
}
