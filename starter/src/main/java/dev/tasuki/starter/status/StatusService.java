package dev.tasuki.starter.status;

import dev.tasuki.protocol.api.AlertEntry;
import dev.tasuki.protocol.api.CloseRequest;
import dev.tasuki.protocol.api.FreezeRequest;
import dev.tasuki.protocol.api.ReadinessReport;
import dev.tasuki.protocol.api.ScheduleRequest;
import dev.tasuki.protocol.api.ScheduleSummary;
import dev.tasuki.protocol.api.SwitchesAnswer;
import dev.tasuki.protocol.api.TakeRequest;
import dev.tasuki.runs.breaker.Breaker;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Person;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The state of the installation, as far as a user may view it, and the orders that change it. Each
 * method throws a {@link dev.tasuki.values.error.RunbookException} whose message is for that user.
 */
public interface StatusService {
  SwitchesAnswer switches(Person person);

  Answer freeze(Person person, FreezeRequest request);

  List<Breaker> breakers(Person person);

  Answer close(Person person, CloseRequest request);

  Answer take(Person person, TakeRequest request);

  List<ScheduleSummary> schedules(Person person);

  Answer pause(Person person, ScheduleRequest request);

  /** Absent where no night was checked. */
  Optional<ReadinessReport> readiness(Person person);

  /** The received alerts, the latest first. */
  Stream<AlertEntry> alerts(Person person);
}
