package dev.tasuki.slack.incident;

import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.incidents.model.IncidentOpening;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.model.IncidentWords;
import dev.tasuki.incidents.model.SuspectedCause;
import dev.tasuki.incidents.text.Wording;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.Lines;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.slack.run.RunButtons;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the card says above its buttons. It fits a phone's screen, so it has only how the incident
 * stands and what needs somebody; the summary has the rest.
 *
 * @param console has the pages of the incident and its runs
 */
record IncidentCardBlocks(
    IncidentView view, Instant now, Locale language, Wording words, ConsoleLinks console) {
  private static final int MOST_WAITS = 3;
  private static final int MOST_NEEDS = 4;
  private static final int MOST_LINKS = 3;
  private static final int LONGEST_TITLE = 80;
  private static final int LONGEST_UPDATE = 200;
  private static final int LONGEST_LINE = 120;
  private static final Pattern ADDRESS = Pattern.compile("https?://[!#-;=?-{}~]{1,500}");

  List<Block> blocks(Block buttons) {
    List<Block> blocks = new ArrayList<>();
    blocks.add(
        Block.Header.of(
            words.headline(
                view.opening().drill(), ShortText.of(view.opening().title(), LONGEST_TITLE))));
    blocks.add(Block.Section.of(state() + "\n" + commander()));
    blocks.addAll(Lines.sections(Stream.concat(cause().stream(), updates().stream()).toList()));
    List<String> needs = Lines.first(needs(), MOST_NEEDS, language);
    List<Block> waits = waits(MOST_WAITS);
    if (!needs.isEmpty() || !waits.isEmpty()) {
      blocks.addAll(
          Lines.sections(
              Stream.concat(
                      Stream.of(Text.of("chat.incident.card.needs").in(language)), needs.stream())
                  .toList()));
      blocks.addAll(waits);
    }
    blocks.add(buttons);
    blocks.add(Block.Context.of(smallPrint()));
    return blocks;
  }

  private String state() {
    IncidentOpening opening = view.opening();
    String where =
        Stream.concat(Stream.of(opening.service()), opening.targets().stream())
            .filter(name -> !name.isEmpty())
            .collect(Collectors.joining(", "));
    return Stream.of(
            "*" + view.severity() + "*",
            IncidentWords.phase(view.phase(), language),
            line(where),
            opening.restrictedTo().isEmpty()
                ? ""
                : line(words.text("incidents.restricted", opening.restrictedTo())))
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(" · "));
  }

  private String commander() {
    return view.commander()
        .map(it ->
            Text.of(
                    view.unconfirmed()
                        ? "chat.incident.card.commander.unconfirmed"
                        : "chat.incident.card.commander",
                    line(it.by()))
                .in(language))
        .orElse(Text.of("chat.incident.card.commander.none").in(language));
  }

  /** What responders have stated, or else the first cause that a run has found. */
  private Optional<String> cause() {
    String stated = view.fields().getOrDefault("cause", "");
    if (!stated.isEmpty()) {
      return Optional.of(Text.of("chat.incident.card.cause", line(stated)).in(language));
    }
    return SuspectedCause.of(view, language).stream()
        .findFirst()
        .map(it ->
            Text.of(
                    "chat.incident.card.suspected",
                    SlackText.said(it.text(), LONGEST_UPDATE),
                    finder(it.run()))
                .in(language));
  }

  private String finder(IncidentRun run) {
    String title = SlackText.line(run.title(), LONGEST_TITLE);
    return console
        .run(run.id())
        .map(address -> SlackText.link(address, SlackText.shown(title)))
        .orElse(title);
  }

  private List<String> updates() {
    return Stream.concat(
            view.news().stream()
                .map(it ->
                    update(
                        "chat.incident.card.update", it.by(), it.at(), it.text(), LONGEST_UPDATE)),
            view.lastCustomerUpdate().stream()
                .map(it ->
                    update(
                        "chat.incident.card.customers", it.by(), it.at(), it.text(), LONGEST_LINE)))
        .toList();
  }

  private String update(String key, String by, Instant at, String text, int longest) {
    return Text.of(
            key,
            line(IncidentWords.name(by, view.runs(), language)),
            SlackText.date(at),
            SlackText.line(text, longest))
        .in(language);
  }

  /** The most urgent first. What runs wait for has a row with a button instead. */
  private List<String> needs() {
    List<String> needs = new ArrayList<>();
    if (view.handOver().isPresent()) {
      needs.add(
          Text.of(
                  "chat.incident.card.hand-over",
                  line(String.join(", ", view.handOver().get().to())))
              .in(language));
    } else if (!view.calls().isEmpty()) {
      List<String> paged =
          view.calls().stream().flatMap(it -> it.to().stream()).distinct().toList();
      needs.add(Text.of("chat.incident.card.paging", line(String.join(", ", paged))).in(language));
    }
    for (IncidentView.Obstacle it : view.obstacles()) {
      if (it.cause() == IncidentView.Cause.DEBT) {
        needs.add(
            Text.of("chat.incident.card.failed-rollback", line(it.id()), line(it.text()))
                .in(language));
      } else if (it.cause() == IncidentView.Cause.LEFTOVER && !view.phase().active()) {
        needs.add(
            Text.of("chat.incident.card.cleanup-item", line(it.id()), line(it.text()))
                .in(language));
      }
    }
    view.duties().stream()
        .filter(clock -> clock.answered().isEmpty())
        .map(it ->
            Text.of(
                    "chat.incident.card.duty",
                    line(it.duty().recipient(language)),
                    SlackText.date(it.deadline()))
                .in(language))
        .forEach(needs::add);
    view.newsDue()
        .filter(this::overdue)
        .ifPresent(_ -> needs.add(Text.of("chat.incident.card.update.overdue").in(language)));
    view.outsideNewsDue()
        .filter(this::overdue)
        .ifPresent(_ -> needs.add(Text.of("chat.incident.card.customers.overdue").in(language)));
    if (!view.phase().active()) {
      words.missing(view.missingFields()).forEach(needs::add);
    }
    if (view.closed().isPresent() && view.signature().isEmpty() && view.missingFields().isEmpty()) {
      needs.add(Text.of("chat.incident.card.unsigned").in(language));
    }
    return needs.stream().map(need -> "• " + need).toList();
  }

  private boolean overdue(Instant due) {
    return !due.isAfter(now);
  }

  /** The button opens the whole approval request: nobody approves what was not shown. */
  List<Block> waits(int most) {
    List<Block> blocks = new ArrayList<>();
    int all = 0;
    for (IncidentRun run : view.runs().stream().filter(IncidentRun::open).toList()) {
      for (IncidentRun.Asked asked : run.waits()) {
        if (++all <= most) {
          blocks.addAll(row(run, asked));
        }
      }
    }
    if (all > most) {
      blocks.add(
          Block.Context.of(
              Text.of("chat.incident.more", Integer.toString(all - most)).in(language)));
    }
    return blocks;
  }

  /** The prompt goes below the row, because a button leaves little room beside it on a phone. */
  private List<Block> row(IncidentRun run, IncidentRun.Asked asked) {
    Block row =
        Block.Row.of(
            Text.of(
                    "chat.incident.card." + asked.kind(),
                    SlackText.line(run.title(), LONGEST_TITLE))
                .in(language),
            Block.Button.of(
                    Text.of("chat.incident.button." + asked.kind()).in(language),
                    RunButtons.DETAILS,
                    run.id())
                .primary());
    String prompt = SlackText.said(run.titles().in(asked.prompt()).in(language), LONGEST_LINE);
    return prompt.isBlank() ? List.of(row) : List.of(row, Block.Context.of(prompt));
  }

  private List<String> smallPrint() {
    List<String> parts = new ArrayList<>();
    parts.add(
        console
            .incident(view.id())
            .map(address -> SlackText.link(address, view.id()))
            .orElse(view.id()));
    parts.add(Text.of("chat.incident.card.detected", SlackText.date(view.detected())).in(language));
    view.newsDue()
        .filter(due -> !overdue(due))
        .ifPresent(
            due -> parts.add(Text.of("chat.incident.card.next", SlackText.date(due)).in(language)));
    long working = view.runs().stream().filter(run -> run.open() && run.waits().isEmpty()).count();
    if (working > 0) {
      parts.add(Text.of("chat.incident.card.running", Long.toString(working)).in(language));
    }
    view.signature()
        .ifPresent(
            it -> parts.add(Text.of("chat.incident.card.signed", line(it.by())).in(language)));
    view.links().entrySet().stream()
        .limit(MOST_LINKS)
        .map(IncidentCardBlocks::link)
        .forEach(parts::add);
    return parts;
  }

  /** A reference that is no web address, such as the key of a ticket, stays text. */
  private static String link(Map.Entry<String, String> link) {
    String name = SlackText.line(link.getKey(), 40);
    return ADDRESS.matcher(link.getValue()).matches()
        ? SlackText.link(link.getValue().replace("&", "&amp;"), SlackText.shown(name))
        : name + ": " + line(link.getValue());
  }

  private static String line(String data) {
    return SlackText.line(data, LONGEST_LINE);
  }
}
