package dev.tasuki.cli.incident;

import dev.tasuki.cli.CommandGroup;
import picocli.CommandLine.Command;

@Command(
    name = "incident",
    description = "Opens, shows and manages incidents, and writes their reports.",
    subcommands = {
      IncidentOpenCommand.class,
      IncidentReadings.Listing.class,
      IncidentReadings.Show.class,
      IncidentReadings.Summary.class,
      IncidentReadings.Log.class,
      IncidentLeading.Acknowledge.class,
      IncidentLeading.Update.class,
      IncidentLeading.Severity.class,
      IncidentLeading.Phase.class,
      IncidentLeading.HandOver.class,
      IncidentLeading.Take.class,
      IncidentLeading.Deputy.class,
      IncidentLeading.Call.class,
      IncidentLeading.Close.class,
      IncidentRecording.Fact.class,
      IncidentRecording.Attach.class,
      IncidentRecording.Link.class,
      IncidentRecording.Join.class,
      IncidentRecording.Aware.class,
      IncidentRecording.Reported.class,
      IncidentRecording.Waive.class,
      IncidentRecording.Settle.class,
      IncidentRecording.ActionItem.class,
      IncidentRecording.ActionItemTicket.class,
      IncidentRecording.ActionItemDone.class,
      IncidentRecording.Field.class,
      IncidentReadings.Report.class,
      IncidentRecording.Sign.class,
      IncidentReadings.Metrics.class
    })
public final class IncidentGroup extends CommandGroup {}
