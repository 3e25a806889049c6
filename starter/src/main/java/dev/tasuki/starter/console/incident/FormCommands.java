package dev.tasuki.starter.console.incident;

import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentOpening;
import dev.tasuki.incidents.model.IncidentPhase;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.starter.console.form.FormValues;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;

/** Converts submitted {@link IncidentForms} to incident commands. */
final class FormCommands {
  private FormCommands() {}

  static IncidentCommand command(FormValues form, ZoneId zone) {
    String text = form.get("text");
    String about = form.get("about");
    return switch (form.order()) {
      case "acknowledge" -> new IncidentCommand.Acknowledge();
      case "take" -> new IncidentCommand.Take(text);
      case "news" -> new IncidentCommand.StatusUpdate(text, form.find("outside").isPresent());
      case "phase" -> new IncidentCommand.SetPhase(form.read("phase", IncidentPhase::of), text);
      case "severity" ->
          new IncidentCommand.SetSeverity(form.read("severity", IncidentSeverity::of), text);
      case "call" -> new IncidentCommand.Call(form.get("who"), text);
      case "fact" -> new IncidentCommand.Fact(text, Optional.empty());
      case "hand-over" ->
          new IncidentCommand.HandOver(form.get("who"), text, "", "", Optional.empty());
      case "todo" ->
          new IncidentCommand.ActionItem(
              text, form.get("who"), endOfDay(moment(form, "due", zone), zone), "");
      case "deputy" -> new IncidentCommand.Deputy(form.get("who"));
      case "attach" -> new IncidentCommand.Attach(text, form.get("address"));
      case "link" -> new IncidentCommand.Link(form.get("name"), form.get("address"));
      case "join" -> new IncidentCommand.Join(form.get("run"));
      case "aware" ->
          new IncidentCommand.Aware(form.get("trigger"), form.moment("since", zone), text);
      case "todo-ticket" ->
          new IncidentCommand.ActionItemTicket(form.number("about"), form.get("ticket"));
      case "todo-done" -> new IncidentCommand.ActionItemDone(form.number("about"), text);
      case "reported" -> new IncidentCommand.Reported(about, text);
      case "waive" -> new IncidentCommand.Waive(about, text);
      case "settle" -> new IncidentCommand.Settle(about, text);
      case "close" -> new IncidentCommand.Close(text);
      case "field" ->
          new IncidentCommand.Field(
              about,
              IncidentForms.TIMES.contains(about) ? moment(form, "text", zone).toString() : text);
      case "sign" -> new IncidentCommand.Sign(form.number("revision"));
      default -> throw form.wrong("do");
    };
  }

  static IncidentOpening opening(FormValues form) {
    return new IncidentOpening(
        form.get("title"),
        form.get("service"),
        form.find("target").stream().toList(),
        form.read("severity", IncidentSeverity::of),
        "",
        form.find("security").isPresent(),
        form.get("restricted"),
        false,
        Optional.empty());
  }

  private static Instant moment(FormValues form, String name, ZoneId zone) {
    return form.moment(name, zone).orElseThrow(() -> form.wrong(name));
  }

  private static Instant endOfDay(Instant day, ZoneId zone) {
    return day.atZone(zone).plusDays(1).minusSeconds(1).toInstant();
  }
}
