package dev.tasuki.starter.slack.dialog;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentCommand.Acknowledge;
import dev.tasuki.incidents.model.IncidentCommand.ActionItem;
import dev.tasuki.incidents.model.IncidentCommand.ActionItemDone;
import dev.tasuki.incidents.model.IncidentCommand.ActionItemTicket;
import dev.tasuki.incidents.model.IncidentCommand.Attach;
import dev.tasuki.incidents.model.IncidentCommand.Aware;
import dev.tasuki.incidents.model.IncidentCommand.Call;
import dev.tasuki.incidents.model.IncidentCommand.Close;
import dev.tasuki.incidents.model.IncidentCommand.Deputy;
import dev.tasuki.incidents.model.IncidentCommand.Fact;
import dev.tasuki.incidents.model.IncidentCommand.HandOver;
import dev.tasuki.incidents.model.IncidentCommand.Join;
import dev.tasuki.incidents.model.IncidentCommand.Link;
import dev.tasuki.incidents.model.IncidentCommand.Reported;
import dev.tasuki.incidents.model.IncidentCommand.SetPhase;
import dev.tasuki.incidents.model.IncidentCommand.SetSeverity;
import dev.tasuki.incidents.model.IncidentCommand.Settle;
import dev.tasuki.incidents.model.IncidentCommand.Sign;
import dev.tasuki.incidents.model.IncidentCommand.StatusUpdate;
import dev.tasuki.incidents.model.IncidentCommand.Take;
import dev.tasuki.incidents.model.IncidentCommand.Waive;
import dev.tasuki.incidents.model.IncidentCommandNames;
import dev.tasuki.incidents.model.IncidentPhase;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.model.IncidentWords;
import dev.tasuki.incidents.rule.IncidentSeverity;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The commands of an incident: for each its word, its fields, and what is made of their values. */
final class IncidentCommands {
  private static final Field TEXT = text("text");

  static final List<Form> ALL =
      List.of(
          form("acknowledge", _ -> new Acknowledge()),
          form("news", in -> new StatusUpdate(in.text("news"), false), text("news")),
          form("outside-news", in -> new StatusUpdate(in.text("outside"), true), text("outside")),
          form(
              "severity",
              in ->
                  new SetSeverity(IncidentSeverity.valueOf(in.text("severity")), in.text("reason")),
              choice("severity", _ -> IncidentCommands.severities()),
              text("reason").optional()),
          form(
              "phase",
              in -> new SetPhase(IncidentPhase.of(in.text("phase")).orElseThrow(), in.text("text")),
              choice("phase", IncidentCommands::phases),
              TEXT.optional()),
          form(
              "hand-over",
              in ->
                  new HandOver(
                      in.text("to"),
                      in.text("situation"),
                      in.text("hypothesis"),
                      in.text("next"),
                      in.time("next-at")),
              of("to", Kind.ADDRESSEE),
              text("situation"),
              text("hypothesis").optional(),
              text("next").optional(),
              of("next-at", Kind.TIME).optional()),
          form("take", in -> new Take(in.text("understood")), text("understood").optional()),
          form("deputy", in -> new Deputy(in.text("person")), of("person", Kind.PERSON)),
          form(
              "call",
              in -> new Call(in.text("to"), in.text("text")),
              of("to", Kind.ADDRESSEE),
              TEXT.optional()),
          form(
              "fact",
              in -> new Fact(in.text("text"), in.time("at")),
              TEXT,
              of("at", Kind.TIME).optional()),
          form(
              "attach",
              in -> new Attach(in.text("title"), in.text("address")),
              of("address", Kind.WORD),
              text("title")),
          form(
              "link",
              in -> new Link(in.text("name"), in.text("address")),
              of("name", Kind.WORD),
              of("address", Kind.WORD)),
          form("join", in -> new Join(in.text("run")), of("run", Kind.WORD)),
          form(
              "todo",
              in ->
                  new ActionItem(
                      in.text("what"), in.text("owner"), in.time("due").orElseThrow(), ""),
              of("owner", Kind.ADDRESSEE),
              of("due", Kind.TIME),
              text("what")),
          form(
              "todo-ticket",
              in -> new ActionItemTicket(in.number("todo"), in.text("address")),
              choice("todo", IncidentCommands::actionItems),
              of("address", Kind.WORD)),
          form(
              "todo-done",
              in -> new ActionItemDone(in.number("todo"), in.text("text")),
              choice("todo", IncidentCommands::actionItems),
              TEXT.optional()),
          form(
              "field",
              in -> new IncidentCommand.Field(in.text("field"), in.reportText()),
              choice("field", IncidentCommands::fields),
              text("content")),
          form(
              "aware",
              in -> new Aware(in.text("trigger"), in.time("since"), in.text("text")),
              choice("trigger", at -> plain(at.configuration().incidents().rules().triggers())),
              TEXT.optional(),
              of("since", Kind.TIME).optional()),
          form(
              "reported",
              in -> new Reported(in.text("duty"), in.text("proof")),
              choice("duty", IncidentCommands::notifications),
              text("proof")),
          form(
              "waive",
              in -> new Waive(in.text("duty"), in.text("reason")),
              choice("duty", IncidentCommands::notifications),
              text("reason")),
          form(
              "settle",
              in -> new Settle(in.text("left"), in.text("proof")),
              choice("left", IncidentCommands::leftBehind),
              text("proof")),
          form("close", in -> new Close(in.text("reason")), text("reason").optional()),
          form("sign", in -> new Sign(in.revision())));

  private IncidentCommands() {}

  /** How a value is typed and asked for. A text takes the rest of a typed line. */
  enum Kind {
    WORD,
    TEXT,
    TIME,
    CHOICE,
    PERSON,
    ADDRESSEE
  }

  /** The context that determines a form field's options. */
  record Scene(IncidentView view, TasukiConfiguration configuration, PersonRequest asked) {}

  /** The choices are value → label. */
  record Field(
      String name,
      Kind kind,
      boolean required,
      Function<Scene, SequencedMap<String, String>> choices) {
    Field optional() {
      return new Field(name, kind, false, choices);
    }
  }

  /** The fields are in the order in which they are typed. */
  record Form(String word, List<Field> fields, Function<IncidentValues, IncidentCommand> command) {
    /** What users type; {@code word} names the button, and never changes. */
    String name() {
      return IncidentCommandNames.typed(word);
    }
  }

  private static Form form(
      String word, Function<IncidentValues, IncidentCommand> command, Field... fields) {
    return new Form(word, List.of(fields), command);
  }

  private static Field of(String name, Kind kind) {
    return new Field(name, kind, true, _ -> new LinkedHashMap<>());
  }

  private static Field text(String name) {
    return of(name, Kind.TEXT);
  }

  private static Field choice(String name, Function<Scene, SequencedMap<String, String>> choices) {
    return new Field(name, Kind.CHOICE, true, choices);
  }

  static SequencedMap<String, String> severities() {
    return plain(Stream.of(IncidentSeverity.values()).map(IncidentSeverity::word).toList());
  }

  private static SequencedMap<String, String> phases(Scene at) {
    return choices(
        Stream.of(IncidentPhase.values()).filter(phase -> phase != IncidentPhase.CLOSED),
        IncidentPhase::word,
        phase -> IncidentWords.phase(phase, at.asked().language()));
  }

  private static SequencedMap<String, String> fields(Scene at) {
    return choices(
        IncidentView.FIELDS.stream(),
        name -> name,
        name -> at.asked().text("dialog.incident.report." + name));
  }

  private static SequencedMap<String, String> actionItems(Scene at) {
    return choices(
        at.view().prevention().stream().filter(actionItem -> actionItem.done().isEmpty()),
        actionItem -> Integer.toString(actionItem.number()),
        actionItem -> actionItem.number() + ". " + actionItem.what());
  }

  private static SequencedMap<String, String> notifications(Scene at) {
    return choices(
        at.view().duties().stream().filter(clock -> clock.answered().isEmpty()),
        clock -> clock.duty().name(),
        clock -> clock.duty().name() + ": " + clock.duty().recipient(at.asked().language()));
  }

  private static SequencedMap<String, String> leftBehind(Scene at) {
    return choices(
        at.view().obstacles().stream()
            .filter(it ->
                it.cause() == IncidentView.Cause.DEBT || it.cause() == IncidentView.Cause.LEFTOVER),
        IncidentView.Obstacle::id,
        it -> it.id() + ": " + it.text());
  }

  static SequencedMap<String, String> plain(List<String> values) {
    return choices(values.stream(), value -> value, value -> value);
  }

  private static <T> SequencedMap<String, String> choices(
      Stream<T> all, Function<T, String> value, Function<T, String> label) {
    return all.collect(Collectors.toMap(value, label, (first, _) -> first, LinkedHashMap::new));
  }
}
