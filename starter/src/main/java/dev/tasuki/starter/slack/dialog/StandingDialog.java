package dev.tasuki.starter.slack.dialog;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.protocol.api.GrantRequest;
import dev.tasuki.protocol.api.StandingRequest;
import dev.tasuki.protocol.api.StandingView;
import dev.tasuki.runs.view.asked.ScriptCard;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.Lines;
import dev.tasuki.slack.blockkit.SlackMessage;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.slack.run.RunButtons;
import dev.tasuki.starter.standing.StandingService;
import dev.tasuki.values.json.Json;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Lists, requests and revokes standing approvals, and grants one from a window that shows all of
 * it.
 */
record StandingDialog(
    StandingService service, TasukiConfiguration configuration, InstantSource clock) {
  private static final String REASON = "reason";
  private static final int MOST_ROWS = 40;
  private static final int LONGEST_LINE = Block.Section.LONGEST - 100;
  private static final int MOST_BLOCKS = 90;
  private static final int LONGEST_TERMS = 2 * SlackMessage.LONGEST_BLOCKS;

  /** What a window has shown. */
  private record Shown(String id, int revision, String digest) {}

  SlackReply list(PersonRequest visit, TypedCommand typed) {
    typed.allow();
    if (!typed.words().isEmpty()) {
      throw StatusDialog.usage(typed);
    }
    List<Block> rows = service.list(visit.person()).stream().map(view -> row(visit, view)).toList();
    return visit.window(
        "dialog.standing.list",
        rows.isEmpty()
            ? List.of(Block.Section.of(visit.text("dialog.standing.none")))
            : Lines.firstBlocks(rows, MOST_ROWS, visit.language()));
  }

  private static Block row(PersonRequest visit, StandingView view) {
    return Block.Row.of(
        state(visit, view) + "\n" + view.usesInWords().in(visit.language()),
        Block.Button.of(visit.text("standing.button.show"), RunButtons.SHOW_STANDING, view.id()));
  }

  SlackReply show(PersonRequest visit, TypedCommand typed) {
    typed.allow(REASON);
    return window(visit, service.show(visit.person(), subject(typed)), typed.reason(2));
  }

  SlackReply review(PersonRequest visit) {
    return window(visit, service.show(visit.person(), visit.request().value()), "");
  }

  SlackReply granted(PersonRequest visit) {
    Shown shown = visit.carried(Shown.class);
    GrantRequest grant =
        new GrantRequest(shown.revision(), shown.digest(), visit.request().field(REASON));
    return SlackReply.Said.of(state(visit, service.grant(visit.person(), shown.id(), grant)));
  }

  SlackReply typedRevoke(PersonRequest visit, TypedCommand typed) {
    typed.allow(REASON);
    return typed.reason(2).isEmpty()
        ? askRevoke(visit, subject(typed))
        : revoke(visit, subject(typed), typed.reason(2));
  }

  SlackReply askRevoke(PersonRequest visit, String id) {
    StandingView view = service.show(visit.person(), id);
    return visit.form(
        "dialog.standing.revoke",
        RunButtons.REVOKE_STANDING,
        view.id(),
        List.of(
            Block.Section.of(state(visit, view)),
            Block.Section.of(visit.text("standing.about.revoke")),
            reason(visit, "")));
  }

  SlackReply revoked(PersonRequest visit) {
    return revoke(visit, visit.request().value(), visit.request().field(REASON));
  }

  private SlackReply revoke(PersonRequest visit, String id, String reason) {
    return SlackReply.Said.of(state(visit, service.revoke(visit.person(), id, reason)));
  }

  SlackReply request(PersonRequest visit, TypedCommand typed) {
    StandingRequest request =
        new TypedStandingRequest(typed)
            .read(visit.request().clickId(), clock.instant().atZone(configuration.zone()));
    return window(visit, service.request(visit.person(), request), "");
  }

  static String subject(TypedCommand typed) {
    if (typed.words().size() < 2) {
      throw StatusDialog.usage(typed);
    }
    return typed.words().get(1).toLowerCase(Locale.ROOT);
  }

  private SlackReply window(PersonRequest visit, StandingView view, String reason) {
    List<Block> blocks = new ArrayList<>();
    blocks.add(Block.Section.of(state(visit, view)));
    blocks.add(
        Block.Section.of(SlackText.line(view.requestInWords().in(visit.language()), LONGEST_LINE)));
    Optional<List<Block>> terms = terms(view, visit.language());
    blocks.addAll(terms.orElseGet(() -> List.of(elsewhere(visit, view))));
    Lines.section(uses(view, visit.language()), visit.language()).ifPresent(blocks::add);
    if (view.mayRevoke()) {
      blocks.add(
          new Block.Actions(
              "standing",
              List.of(
                  Block.Button.of(
                      visit.text("standing.button.revoke"),
                      RunButtons.REVOKE_STANDING,
                      view.id()))));
    }
    if (terms.isEmpty() || !view.mayGrant()) {
      return visit.window("dialog.standing", blocks);
    }
    blocks.add(Block.Section.of(visit.text("standing.about.grant")));
    blocks.add(reason(visit, reason).optionalIf(true));
    return visit.form(
        "dialog.standing",
        RunButtons.SHOW_STANDING,
        Json.write(new Shown(view.id(), view.revision(), view.digest())),
        blocks);
  }

  /** The terms and scripts, or nothing if any of them would be cut. */
  private static Optional<List<Block>> terms(StandingView view, Locale language) {
    List<Block> blocks = new ArrayList<>();
    for (StandingView.Section section : view.sections()) {
      List<String> lines = new ArrayList<>(List.of("*" + section.titleText().in(language) + "*"));
      section
          .visibleLines(text -> text.in(language))
          .forEach(line -> lines.add("• " + SlackText.said(line, Integer.MAX_VALUE)));
      if (lines.stream().anyMatch(line -> line.length() > LONGEST_LINE)) {
        return Optional.empty();
      }
      blocks.addAll(Lines.sections(lines));
    }
    for (ScriptCard card : view.scriptCards(language)) {
      card.listings().forEach(it -> blocks.add(Block.RichText.listing(it.label(), it.text())));
    }
    return blocks.size() <= MOST_BLOCKS && SlackMessage.length(blocks) <= LONGEST_TERMS
        ? Optional.of(blocks)
        : Optional.empty();
  }

  private Block elsewhere(PersonRequest visit, StandingView view) {
    String link =
        ConsoleLinks.of(configuration)
            .standing(view.id())
            .map(address -> SlackText.link(address, visit.text("dialog.standing.console")) + " · ")
            .orElse("");
    String command = "tasuki standing " + (view.mayGrant() ? "grant " : "show ") + view.id();
    return Block.Section.of(
        "⚠ " + visit.text("dialog.standing.too-long", link + SlackText.code(command, 100)));
  }

  private static List<String> uses(StandingView view, Locale language) {
    List<String> lines = new ArrayList<>(List.of(view.usesInWords().in(language)));
    for (StandingView.Use use : view.uses()) {
      lines.add(
          "• "
              + String.join(
                  " · ",
                  SlackText.date(use.at()),
                  SlackText.line(use.resultIn(language), 100),
                  SlackText.code(use.run(), 200)));
    }
    return lines;
  }

  private static Block.Input reason(PersonRequest visit, String initial) {
    return visit.reason(initial).withHint(visit.text("dialog.standing.reason"));
  }

  private static String state(PersonRequest visit, StandingView view) {
    return "*"
        + SlackText.line(view.title().in(visit.language()), 300)
        + "*\n"
        + SlackText.dated(SlackText.line(view.saysText().in(visit.language()), 1_000), 2_000);
  }
}
