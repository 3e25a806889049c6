package dev.tasuki.starter.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.temporal.api.schedule.v1.Schedule;
import io.temporal.api.schedule.v1.ScheduleSpec;
import io.temporal.api.schedule.v1.ScheduleState;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A schedule is written as RUNBOOK:TARGET:HASH@TIMES, and a paused one ends with an asterisk. */
final class PauseHandoverTest {
  private static SortedMap<String, Schedule> schedules(String written) {
    SortedMap<String, Schedule> all = new TreeMap<>();
    for (String one : written.split(" ", -1)) {
      String[] parts = one.replace("*", "").split("@", 2);
      all.put(
          WantedSchedule.PREFIX + parts[0],
          Schedule.newBuilder()
              .setSpec(ScheduleSpec.newBuilder().setTimezoneName(parts[1]))
              .setState(
                  ScheduleState.newBuilder().setPaused(one.endsWith("*")).setNotes("ana: why"))
              .build());
    }
    return all;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          its values             | r:a:1@x*           | r:a:2@x           | r:a:2
          its times              | r:a:1@x*           | r:a:1@y           | r:a:1
          all of it              | r:a:1@x*           | r:b:2@y           | r:b:2
          the name of a runbook  | r:a:1@x*           | s:a:1@x t:a:1@y   | s:a:1
          it and its neighbour   | r:a:1@x* r:b:1@x   | r:a:2@x r:b:2@x   | r:a:2
          its neighbour only     | r:a:1@x* r:a:2@y   | r:a:1@x r:a:3@y   | r:a:1
          it beside a new one    | r:a:1@x*           | r:a:2@x r:a:3@y   | r:a:2
          removed, another edited| r:a:1@x* r:a:2@y   | r:a:3@y           | ''
          a twin before it       | r:a:1@x r:a:1-2@y* | r:a:2@x r:a:1@y   | r:a:1
          in doubt               | r:a:1@x*           | r:a:2@y r:a:3@z   | r:a:2 r:a:3
          removed and restored   | r:a:1@*            | r:a:2@x s:a:1@x   | r:a:2
          """)
  void aPauseFollowsItsSchedule(String edit, String before, String after, String paused) {
    PauseHandover handover = new PauseHandover(schedules(before), schedules(after));

    assertThat(
            schedules(after).keySet().stream()
                .filter(id -> handover.stateOf(id).getPaused())
                .map(id -> id.substring(WantedSchedule.PREFIX.length()))
                .collect(Collectors.joining(" ")))
        .as(edit)
        .isEqualTo(paused);
  }
}
