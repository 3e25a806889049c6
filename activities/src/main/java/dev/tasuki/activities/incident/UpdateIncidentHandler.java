package dev.tasuki.activities.incident;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.catalogue.incident.UpdateIncident.Input;
import dev.tasuki.catalogue.incident.UpdateIncident.Output;
import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentPhase;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.protocol.incident.IncidentAccess;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.Optional;

/** Gives the command that a step names. */
public record UpdateIncidentHandler(IncidentAccess incidents)
    implements PreparingHandler<Input, Output> {
  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    return CommandOfStep.of(incidents, input.id(), command(input), attempt);
  }

  private static IncidentCommand command(Input input) {
    String subject = input.subject();
    String text = input.text();
    return switch (input.op()) {
      case "fact" -> new IncidentCommand.Fact(text, Optional.empty());
      case "news" -> new IncidentCommand.StatusUpdate(text, false);
      case "severity" ->
          new IncidentCommand.SetSeverity(
              IncidentSeverity.of(subject).orElseThrow(() -> wrong(input, "SEV2")), text);
      case "phase" ->
          new IncidentCommand.SetPhase(
              IncidentPhase.of(subject).orElseThrow(() -> wrong(input, "monitoring")), text);
      case "call" -> new IncidentCommand.Call(subject, text);
      case "link" -> new IncidentCommand.Link(subject, text);
      case "attach" -> new IncidentCommand.Attach(subject, text);
      case "join" -> new IncidentCommand.Join(subject);
      case "field" -> new IncidentCommand.Field(subject, text);
      case "aware" -> new IncidentCommand.Aware(subject, Optional.empty(), text);
      case "todo-ticket" -> new IncidentCommand.ActionItemTicket(number(input), text);
      case "close" -> new IncidentCommand.Close(text);
      default -> throw new IllegalArgumentException("the contract has no op " + input.op());
    };
  }

  private static int number(Input input) {
    if (!input.subject().matches("[0-9]{1,6}")) {
      throw wrong(input, "1");
    }
    return Integer.parseInt(input.subject());
  }

  private static RunbookException wrong(Input input, String example) {
    return new RunbookException(
        RunbookError.INPUT_INVALID,
        Text.of("incident.subject", input.subject(), input.op(), example));
  }
}
