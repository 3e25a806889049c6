package dev.tasuki.cli;

import picocli.CommandLine.Command;

@Command(
    name = "incident",
    description = "Opens incidents, shows and commands them, and writes their reports.",
    subcommands = {
      IncidentOpenCommand.class,
      IncidentReadings.Listing.class,
      IncidentReadings.Show.class,
      IncidentReadings.Summary.class,
      IncidentReadings.Log.class,
      IncidentLeading.Acknowledge.class,
      IncidentLeading.News.class,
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
      IncidentRecording.Todo.class,
      IncidentRecording.TodoTicket.class,
      IncidentRecording.TodoDone.class,
      IncidentRecording.Field.class,
      IncidentReadings.Report.class,
      IncidentRecording.Sign.class,
      IncidentReadings.Figures.class
    })
final class IncidentGroup extends CommandGroup {}
