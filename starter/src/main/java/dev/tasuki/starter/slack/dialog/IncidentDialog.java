package dev.tasuki.starter.slack.dialog;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.text.IncidentText;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.slack.incident.IncidentButtons;
import dev.tasuki.slack.incident.IncidentMessages;
import dev.tasuki.starter.incident.IncidentService;
import dev.tasuki.starter.slack.dialog.IncidentCommands.Form;
import dev.tasuki.values.problem.NearestName;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The words and buttons of incidents. A typed line that has all that its command needs is carried
 * out; any other opens the window. In the channel of an incident its id is left out.
 */
record IncidentDialog(
    IncidentService service, TasukiConfiguration configuration, InstantSource clock) {
  private static final Pattern ID = Pattern.compile("(?i)INC-[0-9]{4}-R?[0-9]+");
  private static final Pattern NUMBER = Pattern.compile("[0-9]{1,6}|[Rr][0-9]{6}");
  private static final int MOST_LISTED = 20;

  /** This command always opens a modal, because the user must read the report before signing it. */
  private static final String SIGN = "sign";

  /** The first word, and the rest if there is any. */
  static String[] firstWord(String line) {
    return line.strip().split("[\\s\\p{Z}]+", 2);
  }

  /** Texts of users are not taken apart like the options of a run. */
  SlackReply typed(PersonRequest asked, String line) {
    String[] parts = firstWord(line);
    String word = TypedCommand.narrow(parts[0]).toLowerCase(Locale.ROOT);
    String rest = parts.length > 1 ? parts[1] : "";
    return switch (word) {
      case "" -> here(asked).map(id -> show(asked, id)).orElseGet(() -> list(asked));
      case "help" -> SlackReply.Said.of(asked.text("dialog.incident.help"));
      case "list" -> list(asked);
      case "open" -> new OpeningDialog(service, configuration).ask(asked, rest);
      case "show" -> show(asked, about(asked, rest, false).id());
      case "report" -> report(asked, about(asked, rest, false).id());
      case "metrics" -> throw Declined.usage("dialog.incident.metrics");
      case "summary" -> summary(asked, about(asked, rest, false).id());
      default -> command(asked, form(word), rest);
    };
  }

  /** Whether a typed line has all that its command needs, so that no window will follow. */
  static boolean isComplete(String line) {
    List<String> words = List.of(TypedCommand.narrow(line).strip().split("[\\s\\p{Z}]+", -1));
    String word = words.getFirst().toLowerCase(Locale.ROOT);
    // A number may be the incident, and then it fills no field.
    boolean named =
        words.size() > 1
            && (ID.matcher(words.get(1)).matches() || NUMBER.matcher(words.get(1)).matches());
    int given = words.size() - (named ? 2 : 1);
    return word.equals("help")
        || IncidentCommands.ALL.stream()
            .filter(form -> form.name().equals(word) && !word.equals(SIGN))
            .anyMatch(form ->
                form.fields().stream().filter(IncidentCommands.Field::required).count() <= given);
  }

  /** The incident whose own channel the person is in. */
  Optional<String> here(PersonRequest asked) {
    String channel = asked.request().channel();
    boolean usual =
        configuration.slack().stream()
            .anyMatch(slack -> slack.routing().all(slack.channel()).contains(channel));
    return usual || channel.isEmpty()
        ? Optional.empty()
        : service.inChannel(asked.person(), channel);
  }

  private record About(String id, String rest) {}

  /** A number is an id, unless in an incident's channel it may be the value of a field. */
  private About about(PersonRequest asked, String line, boolean hasFields) {
    String[] parts = firstWord(line);
    String first = TypedCommand.narrow(parts[0]);
    About named = new About(first.toUpperCase(Locale.ROOT), parts.length > 1 ? parts[1] : "");
    boolean number = NUMBER.matcher(first).matches();
    if (ID.matcher(first).matches() || (number && !hasFields)) {
      return named;
    }
    return here(asked)
        .map(id -> new About(id, line.strip()))
        .or(() -> Optional.of(named).filter(_ -> number))
        .orElseThrow(() -> Declined.usage("dialog.incident.which"));
  }

  private static Form form(String word) {
    return IncidentCommands.ALL.stream()
        .filter(form -> form.name().equals(word))
        .findFirst()
        .orElseThrow(() ->
            Declined.usage(
                "dialog.typed.verb",
                "incident " + word,
                "incident "
                    + NearestName.of(word, IncidentCommands.ALL.stream().map(Form::name).toList())
                        .orElse("help")));
  }

  private SlackReply command(PersonRequest asked, Form form, String line) {
    About about = about(asked, line, !form.fields().isEmpty());
    IncidentForm fields = fields(asked, form, about.id());
    Map<String, String> values = fields.typed(about.rest());
    return fields.complete(values) && !form.word().equals(SIGN)
        ? order(fields, values, fields.scene().view().revision())
        : window(fields, values);
  }

  SlackReply clicked(PersonRequest asked, Form form) {
    IncidentForm fields = fields(asked, form, asked.request().value());
    return form.fields().isEmpty() && !form.word().equals(SIGN)
        ? order(fields, Map.of(), 0)
        : window(fields, Map.of());
  }

  /** The window carries {@code ID REVISION}. */
  SlackReply sent(PersonRequest asked, Form form) {
    String[] note = firstWord(asked.request().note());
    if (note.length < 2 || !NUMBER.matcher(note[1]).matches()) {
      throw Declined.usage("dialog.not-ours");
    }
    IncidentForm fields = fields(asked, form, note[0]);
    Map<String, String> values = fields.sent();
    if (!fields.complete(values)) {
      throw Declined.usage("dialog.incident.empty");
    }
    return order(fields, values, Integer.parseInt(note[1]));
  }

  private IncidentForm fields(PersonRequest asked, Form form, String id) {
    return new IncidentForm(
        form, new IncidentCommands.Scene(service.view(asked.person(), id), configuration, asked));
  }

  private SlackReply order(IncidentForm fields, Map<String, String> values, int revision) {
    PersonRequest asked = fields.scene().asked();
    IncidentCommand command =
        fields
            .form()
            .command()
            .apply(new IncidentValues(values, revision, configuration.zone(), clock.instant()));
    return asked.said(
        service.order(
            asked.person(), fields.scene().view().id(), command, asked.request().clickId()));
  }

  private SlackReply window(IncidentForm fields, Map<String, String> values) {
    PersonRequest asked = fields.scene().asked();
    IncidentView view = fields.scene().view();
    String word = fields.form().word();
    IncidentMessages messages = messages(asked);
    List<Block> blocks = new ArrayList<>();
    if (word.equals(SIGN)) {
      blocks.addAll(messages.report(view));
    } else if (List.of("take", "close").contains(word)) {
      blocks.addAll(messages.status(view, clock.instant()));
    } else {
      blocks.add(Block.Context.of(SlackText.line(messages.topic(view), 300)));
    }
    blocks.add(Block.Header.of(messages.label(word).replace("…", "")));
    if (word.equals(SIGN)) {
      blocks.add(Block.Section.of(asked.text("dialog.incident.sign")));
    }
    blocks.addAll(fields.inputs(values));
    return asked.form(
        "dialog.incident", IncidentButtons.of(word), view.id() + " " + view.revision(), blocks);
  }

  SlackReply show(PersonRequest asked, String id) {
    return asked.window(
        "dialog.incident",
        messages(asked).details(service.view(asked.person(), id), clock.instant()));
  }

  SlackReply summary(PersonRequest asked, String id) {
    return asked.window(
        "dialog.incident",
        messages(asked).summary(service.view(asked.person(), id), clock.instant()));
  }

  SlackReply report(PersonRequest asked, String id) {
    return asked.window(
        "dialog.incident", messages(asked).report(service.view(asked.person(), id)));
  }

  /** A button for every command. */
  SlackReply more(PersonRequest asked) {
    IncidentView view = service.view(asked.person(), asked.request().value());
    IncidentMessages messages = messages(asked);
    return asked.window(
        "dialog.incident",
        List.of(
            Block.Context.of(SlackText.line(messages.topic(view), 300)),
            new Block.Actions(
                "commands",
                Stream.concat(
                        Stream.of("show", "report"), IncidentCommands.ALL.stream().map(Form::word))
                    .map(word -> messages.button(view, word))
                    .toList())));
  }

  private SlackReply list(PersonRequest asked) {
    IncidentMessages messages = messages(asked);
    List<IncidentView> open = service.list(asked.person(), false);
    List<Block> blocks =
        new ArrayList<>(
            List.of(
                Block.Section.of(
                    asked.text("dialog.incident.listed", Integer.toString(open.size())))));
    for (IncidentView view : open.stream().limit(MOST_LISTED).toList()) {
      String headline =
          IncidentText.of(view, clock.instant(), asked.language(), configuration.zone()).headline();
      blocks.add(Block.Row.of(SlackText.line(headline, 300), messages.button(view, "show")));
    }
    if (open.size() > MOST_LISTED) {
      blocks.add(
          Block.Context.of(asked.text("dialog.more", Integer.toString(open.size() - MOST_LISTED))));
    }
    blocks.add(
        new Block.Actions(
            "open", List.of(Block.Button.of(messages.label("open"), OpeningDialog.FORM, "open"))));
    return asked.window("dialog.incident", blocks);
  }

  private IncidentMessages messages(PersonRequest asked) {
    return new IncidentMessages(asked.language(), configuration);
  }
}
