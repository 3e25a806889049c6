package dev.tasuki.diagnosis;

import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.workload.ControllerFails;
import dev.tasuki.diagnosis.rule.workload.ScheduleSwitchedOff;
import java.util.Set;
import java.util.stream.Stream;

/** What controllers report and which schedules are off, if that is not enough for a cause. */
final class ObjectLeads {
  private ObjectLeads() {}

  static Stream<Leads.Seen> of(Situation situation, Set<String> blamed) {
    // For a wide subject, the conditions of all custom resources are leads already.
    Stream<Leads.Seen> reports =
        situation.path().stream()
            .filter(_ -> !situation.subject().wide())
            .flatMap(situation.controllers()::of)
            .distinct()
            .flatMap(one ->
                ControllerFails.report(one)
                    .map(text -> new Leads.Seen(one.resource(), text))
                    .stream());
    Stream<Leads.Seen> schedules =
        ScheduleSwitchedOff.all(situation)
            .map(one -> new Leads.Seen(one, ScheduleSwitchedOff.summary(situation, one)));
    return Stream.concat(reports, schedules).filter(one -> !blamed.contains(one.object()));
  }
}
