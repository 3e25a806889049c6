package dev.tasuki.starter.console.incident;

import dev.tasuki.configuration.policy.People;
import dev.tasuki.incidents.model.IncidentPhase;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.model.IncidentWords;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.incidents.text.Wording;
import dev.tasuki.protocol.policy.Quorum;
import dev.tasuki.starter.console.Visit;
import dev.tasuki.starter.console.form.ActionForm;
import dev.tasuki.starter.console.form.Input;
import dev.tasuki.starter.console.incident.IncidentScreen.Item;
import dev.tasuki.values.type.MomentText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The forms of an incident's pages. They only offer: the incident judges each order.
 *
 * @param triggers what can start regulatory notifications
 * @param may whether {@code policy.may} lets the reader say anything to it
 */
record IncidentForms(
    Visit visit, IncidentView incident, People people, List<String> triggers, boolean may) {
  static final List<String> SEVERITIES =
      Stream.of(IncidentSeverity.values()).map(IncidentSeverity::word).toList();
  static final List<String> TIMES = List.of("occurred", "contained");

  List<ActionForm> first() {
    List<ActionForm> forms = new ArrayList<>();
    if (incident.calls().stream().anyMatch(call -> meansReader(call.to()))) {
      forms.add(form("acknowledge").primary().saying(text("web.incident.acknowledge.about")));
    }
    if (incident.commander().isEmpty()
        || incident.handOver().filter(offer -> meansReader(offer.to())).isPresent()) {
      forms.add(form("take").primary().asking(note().optional()));
    }
    forms.add(
        form("news")
            .asking(
                note(),
                Input.of("checkbox", "outside", text("web.incident.news.outside")).optional()));
    List<String> phases =
        Stream.of(IncidentPhase.values())
            .filter(it -> it != IncidentPhase.CLOSED)
            .map(IncidentPhase::word)
            .toList();
    forms.add(
        form("phase")
            .asking(
                Input.radio(
                        "phase",
                        text("web.incident.phase.label"),
                        phases,
                        word ->
                            IncidentWords.phase(
                                IncidentPhase.of(word).orElseThrow(), visit.words().language()))
                    .holding(incident.phase().word()),
                note().optional()));
    return whileOpen(forms);
  }

  List<ActionForm> more() {
    List<String> everybody =
        Stream.concat(people.groups().keySet().stream(), people.members().keySet().stream())
            .toList();
    Input who = Input.select("who", text("web.incident.who"), everybody, name -> name);
    List<ActionForm> forms = new ArrayList<>();
    forms.add(
        form("severity")
            .asking(
                Input.radio(
                        "severity", text("web.incident.severity.label"), SEVERITIES, word -> word)
                    .holding(incident.severity().word()),
                reason().optional()));
    forms.add(form("call").asking(who, Input.line("text", text("web.incident.text")).optional()));
    forms.add(form("fact").asking(note()));
    forms.addAll(references());
    if (incident.commandedBy(visit.person().name())) {
      forms.add(form("hand-over").asking(who, Input.area("text", text("web.incident.situation"))));
      forms.add(
          ActionForm.of("deputy", text("web.incident.deputy.name"))
              .saying(text("web.incident.deputy.about"))
              .asking(
                  Input.select(
                      "who",
                      text("web.incident.deputy"),
                      people.members().keySet(),
                      name -> name)));
    }
    if (!triggers.isEmpty()) {
      forms.add(aware());
    }
    forms.add(
        form("todo")
            .asking(
                Input.line("text", text("web.incident.todo.what")),
                who,
                Input.of("date", "due", text("web.incident.todo.due"))));
    forms.add(form("close").danger().asking(reason().requiredIf(incident.phase().active())));
    return whileOpen(forms);
  }

  private List<ActionForm> references() {
    Input address = Input.line("address", text("web.incident.address"));
    return List.of(
        form("attach")
            .asking(
                Input.line("text", text("web.incident.attach.title")),
                address.withHint(text("web.incident.attach.hint"))),
        form("link")
            .asking(
                Input.line("name", text("web.incident.link.name"))
                    .withHint(text("web.incident.link.hint")),
                address),
        form("join")
            .saying(text("web.incident.join.about"))
            .asking(Input.line("run", text("web.incident.join.run"))));
  }

  private ActionForm aware() {
    return form("aware")
        .saying(text("web.incident.aware.about"))
        .asking(
            Input.select("trigger", text("web.incident.aware.trigger"), triggers, name -> name),
            Input.of("datetime-local", "since", text("web.incident.aware.since"))
                .withHint(text("web.incident.aware.hint", visit.words().zoneName()))
                .optional(),
            note().optional());
  }

  List<Item> open() {
    Wording wording = new Wording(visit.words().language(), visit.words().zone());
    List<Item> items = new ArrayList<>();
    for (IncidentView.NotificationClock clock : incident.duties()) {
      List<ActionForm> forms =
          Stream.of(form("reported").asking(proof()), form("waive").asking(reason()))
              .map(form -> form.carrying("about", clock.duty().name()))
              .toList();
      items.add(item("duty", wording.notification(clock), clock.answered().isPresent(), forms));
    }
    for (IncidentView.Obstacle obstacle : incident.obstacles()) {
      if (obstacle.cause() == IncidentView.Cause.DEBT
          || obstacle.cause() == IncidentView.Cause.LEFTOVER) {
        ActionForm settle = form("settle").carrying("about", obstacle.id()).asking(proof());
        String what =
            obstacle.text().isEmpty()
                ? visit.words().said(IncidentWords.obstacle(obstacle, incident.runs()))
                : obstacle.text();
        items.add(item(obstacle.cause().word(), what, false, List.of(settle)));
      }
    }
    for (IncidentView.Prevention actionItem : incident.prevention()) {
      ActionForm done =
          form("todo-done").carrying("about", actionItem.number()).asking(note().optional());
      ActionForm ticket =
          form("todo-ticket")
              .carrying("about", actionItem.number())
              .asking(Input.line("ticket", text("web.incident.todo-ticket.label")));
      items.add(
          item(
              "todo",
              wording.actionItem(actionItem),
              actionItem.done().isPresent(),
              actionItem.ticket().isEmpty() ? List.of(done, ticket) : List.of(done)));
    }
    return items;
  }

  /** The signature is of the revision that the reader is shown. */
  List<ActionForm> ofReport() {
    List<ActionForm> forms = new ArrayList<>();
    if (incident.closed().isPresent() && incident.missingFields().isEmpty()) {
      forms.add(
          form("sign")
              .primary()
              .saying(text("web.incident.sign.about"))
              .carrying("revision", incident.revision()));
    }
    IncidentView.FIELDS.stream().map(this::field).forEach(forms::add);
    return may && incident.signature().isEmpty() ? forms : List.of();
  }

  private ActionForm field(String name) {
    String label = text("web.incident.field." + name);
    String value = incident.fields().getOrDefault(name, "");
    Input input =
        TIMES.contains(name)
            ? Input.of("datetime-local", "text", label)
                .holding(MomentText.parse(value).map(visit.words()::local).orElse(""))
                .withHint(visit.words().zoneName())
            : Input.area("text", label).holding(value);
    return ActionForm.of(
            "field",
            text(value.isEmpty() ? "web.incident.field.add" : "web.incident.field.edit", label))
        .carrying("about", name)
        .asking(input);
  }

  private Item item(String kind, String what, boolean done, List<ActionForm> forms) {
    return new Item(
        text("web.incident.item." + kind), what, done, may && !done ? forms : List.of());
  }

  private List<ActionForm> whileOpen(List<ActionForm> forms) {
    return may && incident.closed().isEmpty() ? forms : List.of();
  }

  private boolean meansReader(List<String> names) {
    return names.contains(visit.person().name()) || Quorum.inAny(visit.person(), names);
  }

  private ActionForm form(String order) {
    return ActionForm.of(order, text("web.incident." + order));
  }

  private Input note() {
    return Input.area("text", text("web.incident.text"));
  }

  private Input reason() {
    return Input.area("text", visit.words().text("web.reason"));
  }

  private Input proof() {
    return Input.line("text", visit.words().text("web.proof"));
  }

  private String text(String key, Object... arguments) {
    return visit.words().text(key, arguments);
  }
}
